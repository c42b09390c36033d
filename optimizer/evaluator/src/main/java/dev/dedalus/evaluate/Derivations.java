package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.value.Row;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Counts the derivations of each rule, and passes recursive derivations to their fixpoint. */
final class Derivations {
  private final Catalog catalog;
  private final @Nullable Recursion[] recursions;
  private final long[] perRule;

  /** The derivations of each rule in this tick, less its retractions. */
  private final long[] net;

  private final BitSet touched = new BitSet();
  private final BitSet fired = new BitSet();
  private final LimitMeter meter;
  private long rows;

  /**
   * Counters from 0.
   *
   * @param recursions by store, for stores that are computed together
   */
  Derivations(Catalog catalog, @Nullable Recursion[] recursions, int rules, LimitMeter meter) {
    this.meter = meter;
    this.catalog = catalog;
    this.recursions = recursions;
    this.perRule = new long[rules];
    this.net = new long[rules];
  }

  /** Starts counting for a step. */
  void startStep() {
    rows = 0;
    Arrays.fill(perRule, 0);
    endTick();
    fired.clear();
  }

  /** Counts the values of a range. */
  void countRange(int head, long values, boolean nested) {
    meter.addRange(head, values, nested);
    meter.addDerivations(head, values);
    rows += values;
  }

  /** Counts a derivation. */
  void count(int rule, int head) {
    rows++;
    meter.addDerivations(head, 1);
    if (rule >= 0) {
      perRule[rule]++;
      net[rule]++;
      touched.set(rule);
    }
  }

  /** Counts the values of a row that a join has derived. */
  void countValues(Row row) {
    meter.addValues(row);
  }

  /** Counts the retraction of a derivation. */
  void retract(int rule) {
    if (rule >= 0) {
      net[rule]--;
      touched.set(rule);
    }
  }

  /**
   * A row that is derived before a negated row arrives is retracted in the same tick, and its rule
   * has not fired.
   */
  void endTick() {
    for (int rule = touched.nextSetBit(0); rule >= 0; rule = touched.nextSetBit(rule + 1)) {
      if (net[rule] > 0) {
        fired.set(rule);
      }
      net[rule] = 0;
    }
    touched.clear();
  }

  /** Reports the derivations of this tick. */
  void report(List<String> ids, TickListener listener) {
    for (int rule = touched.nextSetBit(0); rule >= 0; rule = touched.nextSetBit(rule + 1)) {
      if (net[rule] != 0) {
        listener.derived(ids.get(rule), net[rule]);
      }
    }
  }

  /** Returns {@link StepCounts#fired}. */
  List<String> fired(List<String> ids) {
    return fired.stream().mapToObj(ids::get).toList();
  }

  /** A change of a relation that is computed together with what it is derived from. */
  void recursive(RowStore[] stores, int head, Row row, int sign) {
    Recursion recursion = recursions[head];
    if (recursion == null) {
      throw new IllegalStateException("not recursive: " + catalog.shape(head));
    }
    if (sign > 0) {
      recursion.enqueue(head, stores[head].cell(row));
    } else {
      recursion.invalidate();
    }
  }

  /** Rows derived in this step. */
  long rows() {
    return rows;
  }

  /** Facts derived in this step by rule. */
  SequencedMap<String, Long> perRule(List<String> ids) {
    SequencedMap<String, Long> counts = new LinkedHashMap<>();
    for (int i = 0; i < perRule.length; i++) {
      if (perRule[i] > 0) {
        counts.put(ids.get(i), perRule[i]);
      }
    }
    return counts;
  }
}
