package dev.dedalus.engine.plan;

/** How long a relation retains a row that no rule derives for the next tick. */
public enum RowLifetime {
  /** Not beyond the tick. */
  WHILE_DERIVED,

  /** Until one of its {@link DeletionRules} matches it. */
  UNTIL_DELETED,

  /** Until a forget rule matches it. */
  UNTIL_FORGOTTEN
}
