package dev.dedalus.engine;

import org.jspecify.annotations.Nullable;

/**
 * What a body follows from.
 *
 * @param row local variable with the changed row
 * @param sign local variable with its sign
 * @param negated whether derivations go when rows come
 * @param scope those that the rule is computed with, if it is
 */
record Change(int row, int sign, boolean negated, @Nullable Scope scope) {
  private static final int UNKNOWN = -1;

  /** Nothing changes: a rule is run on what there is, or what its scope has. */
  static Change in(@Nullable Scope scope) {
    return new Change(UNKNOWN, UNKNOWN, false, scope);
  }

  /** The rows of a store in a bundle; null: it has them elsewhere. */
  @Nullable Few few(int store) {
    return scope == null ? null : scope.few(store);
  }

  /** The rows of a store in a cycle; null: it has them elsewhere. */
  @Nullable Closure closure(int store) {
    return scope == null ? null : scope.closure(store);
  }

  /** The table of a store. */
  Table table(Stores stores, int store) {
    Closure closure = closure(store);
    return closure == null ? stores.table(store) : closure.table;
  }

  /** An index of a store. */
  Index index(Stores stores, int store, int number) {
    Closure closure = closure(store);
    return closure == null ? stores.index(store, number) : closure.indexes[number];
  }

  /** The rows of a store that may stand, if it has such. */
  @Nullable Rows rows(Stores stores, int store) {
    return closure(store) == null && stores.owner(store) instanceof Rows rows ? rows : null;
  }

  /** Where derived rows go. */
  Head head(Stores stores, int store) {
    return scope != null
        ? scope.headOf(store)
        : isMomentary() ? stores.entry(store) : stores.headOf(store);
  }

  /** Whether heads hold in this tick only. */
  boolean isMomentary() {
    return row == UNKNOWN;
  }
}
