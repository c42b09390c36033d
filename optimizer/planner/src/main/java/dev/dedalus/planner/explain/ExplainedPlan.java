package dev.dedalus.planner.explain;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Route;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.GoalBounds;
import dev.dedalus.planner.search.LimitDiagnosis;
import dev.dedalus.planner.search.Obstacle;
import dev.dedalus.planner.search.ObstacleSearch;
import dev.dedalus.planner.search.PlanningProblem;
import java.util.List;
import java.util.Optional;

/**
 * All that there is to say about a plan, for whoever writes or draws it.
 *
 * @param before the program as written
 * @param after what the plan makes of it; empty if it runs as written
 * @param costs what a request costs each node that runs: routers first
 * @param steps the rewrites, in order
 * @param obstacles the refused rewrites, the most important first
 * @param profile the prices of the machine that all of this was predicted for
 */
public record ExplainedPlan(
    Plan plan,
    CostedPlacement before,
    Optional<CostedPlacement> after,
    List<NodeCost> costs,
    List<ExplainedStep> steps,
    List<RefusalGroup> obstacles,
    MachineProfile profile) {
  public ExplainedPlan {
    costs = List.copyOf(costs);
    steps = List.copyOf(steps);
    obstacles = List.copyOf(obstacles);
  }

  /**
   * Measures both.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static ExplainedPlan of(Plan plan) {
    return of(plan, MachineProfile.SHIPPED);
  }

  /** The same with the prices of another machine. */
  public static ExplainedPlan of(Plan plan, MachineProfile profile) {
    PlanningProblem task =
        new PlanningProblem(
            plan.program(), plan.workload(), plan.goals(), profile, CancellationToken.NONE);
    CostedPlacement before =
        CostedPlacement.of(task, Placement.asWritten(plan.program()), task.goals().routersMin());
    if (plan.steps().isEmpty()
        && !before.isBusiest(Route.CLIENT)
        && plan.routers() != before.routers()) {
      // A spare router gains nothing, so there is nothing to compare.
      before = CostedPlacement.of(task, plan.placement(), plan.routers());
    }
    boolean asWritten = plan.steps().isEmpty() && plan.routers() == before.routers();
    Optional<CostedPlacement> after =
        asWritten
            ? Optional.empty()
            : Optional.of(CostedPlacement.of(task, plan.placement(), plan.routers()));
    return new ExplainedPlan(
        plan,
        before,
        after,
        NodeCost.of(after.orElse(before), profile),
        ExplainedStep.of(plan),
        RefusalGroup.of(plan.refusals(), plan.predicted().loadMicrosPerRequest()),
        profile);
  }

  /** What runs. */
  public CostedPlacement shown() {
    return after.orElse(before);
  }

  /** Searches for the rules that keep the busiest parts from being partitioned. This is slow. */
  public List<Obstacle> findSequentialRules() {
    return ObstacleSearch.of(plan, profile, CancellationToken.NONE);
  }

  /** Explains why the plan has fewer pods than its budget, if it does. This takes a simulation. */
  public Optional<String> unusedPods() {
    return LimitDiagnosis.unusedPods(plan, profile);
  }

  /**
   * What more pods would bring, each time by a plan of its own, which takes a while; empty if
   * nothing, or not present if goals say how many there are to be.
   */
  public Optional<List<Prediction>> outlook() {
    return after.isPresent() || GoalBounds.isAny(plan.goals())
        ? Optional.empty()
        : Optional.of(ScalingForecast.of(plan, profile));
  }
}
