package dev.dedalus.operator.validate;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.plan.Goals;

/** The result of checking a spec together with its program. */
public sealed interface CheckOutcome {
  /** The spec can be planned, unless its program is new and has refusals. */
  record Passed(ProgramSummary program, Goals goals) implements CheckOutcome {}

  /** The spec or the program has an error, or the check exceeded a limit. */
  record Failed(Reason reason, String message) implements CheckOutcome {}
}
