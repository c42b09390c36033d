package dev.dedalus.engine;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** All that happens when a row of a store comes or goes. */
final class Consequences {
  private final @Nullable RuleCode rules;
  private final int store;
  private final Follower[] others;

  /**
   * Those of a store.
   *
   * @param rules null: no standing rule reads it
   */
  Consequences(@Nullable RuleCode rules, int store, List<Follower> others) {
    this.rules = rules;
    this.store = store;
    this.others = others.toArray(Follower[]::new);
  }

  /** A row comes (1) or goes (-1). */
  void follow(int row, int sign) {
    if (rules != null) {
      rules.follow(store, row, sign);
    }
    for (Follower other : others) {
      other.follow(row, sign);
    }
  }
}
