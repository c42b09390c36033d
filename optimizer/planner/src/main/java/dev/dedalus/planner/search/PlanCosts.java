package dev.dedalus.planner.search;

import dev.dedalus.cost.Loads;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.RequestPaths;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The predicted costs of a placement with its partitions and routers.
 *
 * @param loads those of its parts; with shards, those of one shard that receives all requests
 */
public record PlanCosts(Placement placement, Loads loads, Sizing sizing) {

  private static final double MICROS_PER_SECOND = 1e6;
  private static final int DIGITS = 3;

  /**
   * Simulates a placement, and prices it.
   *
   * @throws dev.dedalus.evaluate.StepException if the program does not get quiet under the workload
   */
  public static PlanCosts measure(Placement placement, int routers, PlanningProblem task) {
    return placement.shards() == 1
        ? of(placement, routers, task.loads(placement), task)
        : ofShards(placement, routers, ShardLoads.measure(task), task);
  }

  /** Prices a placement without shards whose loads are known. */
  public static PlanCosts of(Placement placement, int routers, Loads loads, PlanningProblem task) {
    PartitionLocality locality = PartitionLocality.of(placement, task.workload());
    return of(placement, routers, loads, NodeGroups.of(placement, loads, locality, task), task);
  }

  private static PlanCosts of(
      Placement placement, int routers, Loads loads, NodeGroups nodes, PlanningProblem task) {
    List<Integer> counts = new ArrayList<>(List.of(routers));
    placement.parts().forEach(part -> counts.add(part.partitions()));
    return new PlanCosts(placement, loads, nodes.size(counts, GoalBounds.of(task.goals())));
  }

  static PlanCosts ofShards(
      Placement placement, int routers, ShardLoads loads, PlanningProblem task) {
    NodeGroups nodes = NodeGroups.ofShards(loads, placement.shards(), task);
    return of(placement, routers, loads.ofOneShard(), nodes, task);
  }

  /** Returns the load of each part's busiest node, after that of a router. */
  public SequencedMap<String, NodeLoad> nodes() {
    SequencedMap<String, NodeLoad> nodes = new LinkedHashMap<>();
    nodes.put(Prediction.ROUTER, sizing.loads().getFirst());
    placement.parts().forEach(part -> nodes.put(part.name(), sizing.loads().get(nodes.size())));
    return nodes;
  }

  /** Returns the prediction. Its numbers are rounded, so that their text form loses nothing. */
  public Prediction prediction() {
    SortedMap<String, Double> micros = new TreeMap<>();
    nodes().forEach((name, load) -> micros.put(name, rounded(load.micros())));
    return new Prediction(
        sizing.micros() == 0 ? 0 : rounded(MICROS_PER_SECOND / sizing.micros()),
        List.copyOf(nodes().keySet()).get(sizing.busiestGroup()),
        RequestPaths.addedHops(placement),
        sizing.pods(),
        micros);
  }

  private static double rounded(double number) {
    return BigDecimal.valueOf(number).setScale(DIGITS, RoundingMode.HALF_UP).doubleValue();
  }
}
