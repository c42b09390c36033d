package dev.dedalus.engine.operators;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes each insertion or deletion of a store to the incremental rules and listeners that depend
 * on it.
 */
final class DeltaDispatcher {
  private final @Nullable CompiledRuleSet rules;
  private final int store;
  private final DeltaListener[] others;

  /**
   * Creates the dispatcher of a store.
   *
   * @param rules null if no incremental rule reads the store
   */
  DeltaDispatcher(@Nullable CompiledRuleSet rules, int store, List<DeltaListener> others) {
    this.rules = rules;
    this.store = store;
    this.others = others.toArray(DeltaListener[]::new);
  }

  boolean isEmpty() {
    return rules == null && others.length == 0;
  }

  /** Propagates an insertion (1) or a deletion (-1). */
  void dispatch(int row, int sign) {
    if (rules != null) {
      rules.runIncremental(store, row, sign);
    }
    for (DeltaListener other : others) {
      other.onDelta(row, sign);
    }
  }
}
