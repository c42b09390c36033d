package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.value.Row;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Enforces a {@link StepAllowance} in the reference evaluator. It counts a row as gained when the
 * row is first derived, even if the same tick retracts it again. The count is therefore never below
 * the number of rows that the relation gains, which is the most that the compiled engine counts.
 */
final class LimitMeter {

  /** The approximate size of a boxed row with its entries in hash maps. */
  private static final long ROW_BYTES = 256;

  /** The approximate size of an entry in the list of a step's changes or messages. */
  private static final long CHANGE_BYTES = 64;

  private final Catalog catalog;
  private final LimitErrors errors;

  /** For each store, the rows that it gained in the tick that {@link #tickOfGain} names. */
  private final long[] gained;

  private final long[] tickOfGain;
  private StepAllowance allowance = StepAllowance.ANY;
  private @Nullable LargeValues values;
  private long tick;
  private long derivationsOfTick;
  private long rangeValues;
  private long rowsOfStep;
  private long bytesOfStep;

  LimitMeter(Catalog catalog, LimitErrors errors) {
    this.catalog = catalog;
    this.errors = errors;
    this.gained = new long[catalog.size()];
    this.tickOfGain = new long[catalog.size()];
  }

  void startStep(StepAllowance ofStep) {
    allowance = ofStep;
    values = ofStep.isFixed() ? new LargeValues() : null;
    rowsOfStep = 0;
    bytesOfStep = 0;
  }

  /** Replaces the allowance of the running step by a larger one. */
  void raise(StepAllowance larger) {
    allowance = larger;
  }

  /** Ends a tick. Rows that are added from now on count for the next tick. */
  void endTick() {
    tick++;
    derivationsOfTick = 0;
  }

  /** Checks that the step may run a tick with this number, counted from 1. */
  void checkTick(long number, Collection<RowChange> changing) {
    if (number > allowance.ticks()) {
      throw errors.ticks(allowance.ticks(), changing.stream().map(RowChange::relation).toList());
    }
  }

  /** Counts a row that a store did not have. */
  void addRow(int store) {
    if (tickOfGain[store] != tick) {
      tickOfGain[store] = tick;
      gained[store] = 0;
    }
    if (++gained[store] > allowance.rows()) {
      throw errors.rows(allowance.rows(), relation(store));
    }
    bytesOfStep += ROW_BYTES;
    if (++rowsOfStep > allowance.unwatchedRows() && bytesOfStep > allowance.heapBytes()) {
      throw errors.memory(relation(store));
    }
  }

  /** Counts the values of a derived row against a fixed budget. */
  void addValues(Row row) {
    if (values != null) {
      bytesOfStep += values.add(row.values());
    }
  }

  void removeRow() {
    bytesOfStep -= ROW_BYTES;
  }

  /** Counts a change or a message that is held until the end of the step. */
  void addChange() {
    bytesOfStep += CHANGE_BYTES;
  }

  void addDerivations(int head, long count) {
    derivationsOfTick += count;
    if (derivationsOfTick > allowance.derivations()) {
      throw errors.derivations(allowance.derivations(), relation(head));
    }
  }

  /** Counts the values of a range before they are enumerated. */
  void addRange(int head, long values, boolean nested) {
    rangeValues = nested ? rangeValues + values : values;
    if (rangeValues > allowance.rangeValues()) {
      throw errors.range(allowance.rangeValues(), relation(head));
    }
  }

  private String relation(int store) {
    return catalog.shape(store).relation();
  }
}
