package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates mutually recursive relations to their fixpoint, semi-naively and one row at a time. An
 * insertion extends the previous result; a deletion causes a full recomputation.
 */
public final class FixpointOperator implements Runnable, RuleScope {
  private final Map<Integer, RecursiveRelation> relations = new HashMap<>();
  private final Map<Integer, List<Integer>> rules = new HashMap<>();
  private final List<MaintainedRecursion> maintained = new ArrayList<>();
  private final List<Table> transientInputs = new ArrayList<>();
  private final StageWorklist worklist;
  private final IntList startRules = new IntList();
  private final IntList startRows = new IntList();
  private @Nullable CompiledRuleSet code;
  private int stage;
  private boolean stale;
  private boolean readTransientRows;

  FixpointOperator(StageWorklist worklist) {
    this.worklist = worklist;
  }

  void add(int store, RecursiveRelation relation) {
    relations.put(store, relation);
  }

  @Override
  public @Nullable RecursiveRelation closure(int store) {
    return relations.get(store);
  }

  @Override
  public HeadSink headOf(int store) {
    return Objects.requireNonNull(relations.get(store));
  }

  /** Sets the generated code and this operator's stage. */
  void run(CompiledRuleSet by, int in) {
    code = by;
    stage = in;
  }

  /** Registers a rule to run for each new row of a recursive store. */
  void follow(int store, int rule) {
    rules.computeIfAbsent(store, none -> new ArrayList<>()).add(rule);
  }

  /** Registers a transient table that the rules read. */
  void read(Table transientInput) {
    transientInputs.add(transientInput);
  }

  /** Reports an insertion (1) or a deletion (-1) in a non-recursive store that a rule reads. */
  void start(int rule, int row, int sign) {
    startRules.add(rule);
    startRows.add(row);
    change(sign);
  }

  /** Keeps a relation up to date, and returns the listener for the changes of its input. */
  DeltaListener maintain(MaintainedRecursion relation) {
    maintained.add(relation);
    return (row, sign) -> {
      relation.inputChanged(row);
      change(sign);
    };
  }

  /** Schedules an extension of the result (1) or a full recomputation (-1). */
  void change(int sign) {
    stale |= sign < 0;
    worklist.schedule(stage);
  }

  @Override
  public void run() {
    CompiledRuleSet rule = Objects.requireNonNull(code);
    readTransientRows = transientInputs.stream().anyMatch(table -> table.top > 0);
    if (stale || readTransientRows) {
      maintained.forEach(MaintainedRecursion::restart);
    } else {
      maintained.forEach(MaintainedRecursion::extend);
      for (int i = 0; i < startRules.size; i++) {
        rule.runRecursive(startRules.items[i], startRows.items[i]);
      }
    }
    startRules.clear();
    startRows.clear();
    stale = false;
    saturate();
    maintained.forEach(MaintainedRecursion::publish);
  }

  /** Runs the rules until the working tables no longer grow. */
  void saturate() {
    while (grow(Objects.requireNonNull(code))) {}
  }

  private boolean grow(CompiledRuleSet code) {
    boolean any = false;
    for (Map.Entry<Integer, RecursiveRelation> each : relations.entrySet()) {
      for (int row = each.getValue().next(); row != Table.NONE; row = each.getValue().next()) {
        any = true;
        for (int rule : rules.getOrDefault(each.getKey(), List.of())) {
          code.runRecursive(rule, row);
        }
      }
    }
    return any;
  }

  /** Schedules a recomputation if the result depended on transient rows of this tick. */
  public void endTick() {
    if (readTransientRows) {
      readTransientRows = false;
      change(-1);
    }
  }
}
