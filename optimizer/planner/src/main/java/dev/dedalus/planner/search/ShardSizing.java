package dev.dedalus.planner.search;

import static dev.dedalus.planner.search.ShardCoefficients.LOAD_NORM;

import java.util.Collections;
import java.util.List;

/**
 * A number of shards, partitions and routers, with the predicted CPU time per request. The lists
 * have the routers first, then the components in program order.
 *
 * @param counts the number of routers, and of each component's partitions
 * @param nodeMicros the CPU time on the busiest node of each group
 * @param totalMicros the CPU time on all nodes and routers together
 */
record ShardSizing(
    int shards, List<Integer> counts, List<Double> nodeMicros, double totalMicros, int pods) {
  ShardSizing {
    counts = List.copyOf(counts);
    nodeMicros = List.copyOf(nodeMicros);
  }

  int routers() {
    return counts.getFirst();
  }

  /** Whether some component has several partitions. */
  boolean isPartitioned() {
    return counts.stream().skip(1).anyMatch(count -> count > 1);
  }

  double busiestMicros() {
    return Collections.max(nodeMicros);
  }

  /** Returns the index of the group with the busiest node. */
  int busiestGroup() {
    return nodeMicros.indexOf(busiestMicros());
  }

  /** Returns the inverse of the throughput, which the busiest node or the core budget limits. */
  double micros(GoalBounds bounds) {
    return Math.max(busiestMicros(), bounds.enough(totalMicros));
  }

  /**
   * Returns the load by which sizings within a budget are ranked. Every group that is almost as
   * busy as the busiest raises it, because that group may be the real bottleneck. Lowering a load
   * beyond the throughput that the core budget allows gains nothing.
   */
  double combinedMicros(GoalBounds bounds) {
    double sum = 0;
    for (double micros : nodeMicros) {
      sum += StrictMath.pow(Math.max(micros, bounds.enough(totalMicros)), LOAD_NORM);
    }
    return StrictMath.pow(sum, 1 / LOAD_NORM);
  }

  boolean meets(GoalBounds bounds) {
    return pods <= bounds.pods()
        && busiestMicros() <= bounds.micros()
        && totalMicros <= bounds.cpuMicros();
  }
}
