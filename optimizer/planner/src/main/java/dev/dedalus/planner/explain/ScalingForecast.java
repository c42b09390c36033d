package dev.dedalus.planner.explain;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Prediction;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import java.util.ArrayList;
import java.util.List;

/**
 * Predicts the throughput that a program would reach with more pods, for users who have not set
 * goals yet.
 */
final class ScalingForecast {
  private static final List<Integer> MORE = List.of(1, 2, 4, 8, 16);

  private ScalingForecast() {}

  /** One prediction for each larger pod budget that the planner can use. */
  static List<Prediction> of(Plan base, MachineProfile profile) {
    List<Prediction> predictions = new ArrayList<>();
    int pods = base.predicted().pods();
    Goals goals = base.goals().withRoutersAsNeeded();
    for (int more : MORE) {
      PlanResult result =
          Planner.plan(
              base.program(),
              base.workload(),
              goals.within(goals.throughputPerSecond(), pods + more),
              profile,
              CancellationToken.NONE);
      if (result instanceof PlanResult.Planned(Plan plan)
          && plan.predicted().pods() > pods + (predictions.isEmpty() ? 0 : more / 2)) {
        predictions.add(plan.predicted());
      }
    }
    return predictions;
  }
}
