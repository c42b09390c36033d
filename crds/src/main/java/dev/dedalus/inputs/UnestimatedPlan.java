package dev.dedalus.inputs;

import dev.dedalus.evaluate.StepException;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.rewrite.Refusal;
import java.util.List;
import java.util.Optional;

/** The plan of a program that exceeds a limit of a step in the cost simulation. */
final class UnestimatedPlan {
  static final String HELP =
      "the simulation sends requests with random integers from 0 to 999; bound the work of a request";

  private UnestimatedPlan() {}

  /**
   * Returns the unoptimized program with a warning, unless it may miss a goal. A full heap gives no
   * plan either, because a plan must not depend on the host.
   */
  static Optional<Plan> of(ReadResult reading, Inputs inputs, StepException failure) {
    if (failure.limit() == StepException.Limit.MEMORY || needsEstimate(reading, inputs.goals())) {
      return Optional.empty();
    }
    String message =
        "the plan is unoptimized and has no cost estimate (%s), because a node failed in the simulation: %s; %s"
            .formatted(PlanningCode.NOT_QUIET.code(), failure.getMessage(), HELP);
    Refusal warning =
        new Refusal("search", "", List.of(), Refusal.SIMULATION_LIMIT, "", 0, message, false);
    return Optional.of(Plan.unestimated(inputs.program(), inputs.workload(), inputs.goals()))
        .filter(
            plan -> plan.predicted().pods() <= inputs.goals().maxPods().orElse(Integer.MAX_VALUE))
        .map(plan -> plan.withRefusals(List.of(warning)));
  }

  private static boolean needsEstimate(ReadResult reading, Goals goals) {
    return goals.throughputPerSecond().isPresent()
        || goals.maxCpu().isPresent()
        || goals.entry() == Goals.Entry.RELAY
        || reading
            .manifest()
            .map(manifest -> manifest.protocol().spec().goals().autoscale())
            .isPresent();
  }
}
