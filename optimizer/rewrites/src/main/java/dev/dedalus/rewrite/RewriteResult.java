package dev.dedalus.rewrite;

import dev.dedalus.placement.Placement;

/** The result of trying to apply a step. */
public sealed interface RewriteResult {
  /** The step is admissible. */
  record Applied(Placement placement, AppliedStep step) implements RewriteResult {}

  /** The step is not admissible. */
  record Refused(Refusal refusal) implements RewriteResult {}
}
