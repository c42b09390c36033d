package dev.dedalus.rewrite;

import dev.dedalus.placement.Placement;

/**
 * A transformation of a placement that gives clients no new behavior to observe
 * (docs/internals/rewrites.md#correctness-guarantee).
 */
public interface Rewrite {
  /**
   * Moves rules into a new part, without a gate or a shared restart. The planner tries every such
   * rewrite on each set of rules that it considers moving.
   */
  interface PlainDecoupling extends Rewrite {}

  /** Moves rules into a new part, and adds a gate between the two parts. */
  interface GatedDecoupling extends Rewrite {}

  /** Spreads a part over several nodes. */
  interface Partitioning extends Rewrite {}

  /** The name of the rewrite in plans, such as {@code co-hash-partitioning}. */
  String name();

  /**
   * Fills in the fields that a step omits, as far as the placement determines them. Plans list the
   * completed steps.
   */
  default Step complete(Placement placement, Step step) {
    return step;
  }

  /** Checks whether a step of this rewrite may be applied to a placement. */
  Verdict precondition(Placement placement, Step step);

  /**
   * Applies a step whose precondition holds.
   *
   * @param number the number of the step in its plan, from 1. Generated rules get the ids {@code
   *     sNUMBER.N}.
   */
  Placement rewrite(Placement placement, Step step, int number);
}
