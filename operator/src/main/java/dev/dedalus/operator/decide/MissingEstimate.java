package dev.dedalus.operator.decide;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.status.Reason;
import java.util.Optional;

/** The handling of a plan whose program has failed in the cost simulation. */
final class MissingEstimate {
  private static final String CAUSE =
      "a request exceeds a limit of a step in the cost simulation (DED-0704), and dedalus plan quotes the rule";

  private MissingEstimate() {}

  /** Returns the remark for the status, if the plan has no estimate. */
  static Optional<String> remark(PlanContent plan) {
    return Optional.of("it is unoptimized, because " + CAUSE).filter(_ -> isMissing(plan));
  }

  /** Refuses to replace a program that passes the simulation by one that may fail every request. */
  static Optional<Verdict> refusal(PlanContent running, PlanContent next) {
    return isMissing(next) && !isMissing(running)
        ? Optional.of(
            new Verdict.Stalled(
                Reason.ProgramInvalid,
                "the running plan stays, because " + CAUSE + "; bound the work of a request"))
        : Optional.empty();
  }

  private static boolean isMissing(PlanContent plan) {
    return plan.predicted().throughputPerSecond() == 0;
  }
}
