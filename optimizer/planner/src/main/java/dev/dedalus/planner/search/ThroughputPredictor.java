package dev.dedalus.planner.search;

import dev.dedalus.cost.Loads;
import dev.dedalus.cost.WaterFilling.Group;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.RequestPaths;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Predicts the throughput of a placement from its measured loads. Numbers are rounded to three
 * decimal places, so that their text form loses nothing.
 */
public final class ThroughputPredictor {
  private static final double MICROS_PER_SECOND = 1e6;
  private static final int DIGITS = 3;

  private ThroughputPredictor() {}

  /** Predicts the throughput of a placement, capped by the bound on cores if there is one. */
  public static Prediction of(Placement placement, int routers, Loads loads, PlanningProblem task) {
    GoalBounds bounds = GoalBounds.of(task.goals());
    PartitionLocality locality = PartitionLocality.of(placement, task.workload());
    List<Integer> counts = new ArrayList<>(List.of(routers));
    placement.parts().forEach(part -> counts.add(part.partitions()));
    List<Group> groups = NodeGroups.of(placement, loads, task.profile(), locality).at(counts);
    List<Double> nodeMicros = new ArrayList<>();
    double total = loads.totalMicros();
    int pods = 0;
    for (int group = 0; group < groups.size(); group++) {
      int count = counts.get(group);
      nodeMicros.add(groups.get(group).load(count));
      pods += count * groups.get(group).pods();
      total += groups.get(group).moreMicros(count);
    }
    return of(
        placement, nodeMicros, Math.max(Collections.max(nodeMicros), bounds.enough(total)), pods);
  }

  /**
   * Assembles a prediction.
   *
   * @param nodeMicros the load of a router, and then of the busiest node of each part
   * @param micros the inverse of the throughput
   */
  static Prediction of(Placement placement, List<Double> nodeMicros, double micros, int pods) {
    List<String> names = new ArrayList<>(List.of(Prediction.ROUTER));
    placement.parts().forEach(part -> names.add(part.name()));
    SortedMap<String, Double> loadOf = new TreeMap<>();
    for (int group = 0; group < names.size(); group++) {
      loadOf.put(names.get(group), rounded(nodeMicros.get(group)));
    }
    String busiest = names.get(nodeMicros.indexOf(Collections.max(nodeMicros)));
    double throughput = micros == 0 ? 0 : rounded(MICROS_PER_SECOND / micros);
    return new Prediction(throughput, busiest, RequestPaths.addedHops(placement), pods, loadOf);
  }

  private static double rounded(double number) {
    return BigDecimal.valueOf(number).setScale(DIGITS, RoundingMode.HALF_UP).doubleValue();
  }
}
