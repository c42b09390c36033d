package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.CountedRelation;
import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.operators.RecursiveRelation;
import dev.dedalus.engine.operators.RuleScope;
import dev.dedalus.engine.operators.SmallRowSet;
import dev.dedalus.engine.operators.TransientRelation;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.Table;
import org.jspecify.annotations.Nullable;

/**
 * The context in which a rule's body runs: the change that triggered it, if any, and the scope that
 * holds its stores.
 *
 * @param row the local variable that holds the changed row
 * @param sign the local variable that holds the sign of the change
 * @param negated whether an insertion retracts derivations, because the literal is negated
 * @param scope the cogroup or fixpoint that the rule belongs to, if any
 */
record RuleContext(int row, int sign, boolean negated, @Nullable RuleScope scope) {
  private static final int UNKNOWN = -1;

  /** Returns the context of a rule that is not triggered by a change. */
  static RuleContext in(@Nullable RuleScope scope) {
    return new RuleContext(UNKNOWN, UNKNOWN, false, scope);
  }

  /** Returns the rows of a store in the scope's cogroup, or null if it is not part of one. */
  @Nullable SmallRowSet smallSet(int store) {
    return scope == null ? null : scope.smallSet(store);
  }

  /**
   * Returns the working table of a store in the scope's fixpoint, or null if it is not part of one.
   */
  @Nullable RecursiveRelation closure(int store) {
    return scope == null ? null : scope.closure(store);
  }

  /** The table of a store. */
  Table table(NodeStores stores, int store) {
    RecursiveRelation relation = closure(store);
    return relation == null ? stores.table(store) : relation.table;
  }

  /** An index of a store. */
  Index index(NodeStores stores, int store, int number) {
    RecursiveRelation relation = closure(store);
    return relation == null ? stores.index(store, number) : relation.indexes[number];
  }

  /**
   * Returns the counted relation that the rule reads for a store, or null if it reads a plain
   * table.
   */
  @Nullable CountedRelation rows(NodeStores stores, int store) {
    return closure(store) == null && stores.owner(store) instanceof CountedRelation rows
        ? rows
        : null;
  }

  /** Whether the rule reads a store from a {@link TransientRelation}. */
  boolean readsTransient(NodeStores stores, int store) {
    return closure(store) == null && stores.owner(store) instanceof TransientRelation;
  }

  /** Returns the sink for the rows that the rule derives. */
  HeadSink head(NodeStores stores, int store) {
    return scope != null
        ? scope.headOf(store)
        : isTransient() ? stores.entry(store) : stores.headOf(store);
  }

  /** Whether the derived rows hold in this tick only. */
  boolean isTransient() {
    return row == UNKNOWN;
  }
}
