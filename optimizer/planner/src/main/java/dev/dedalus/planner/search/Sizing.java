package dev.dedalus.planner.search;

import java.util.List;

/**
 * Numbers of shards, partitions and routers, with their predicted costs for each request. The lists
 * have the routers first, and then the parts in order.
 *
 * @param bounds the goals by which it is judged
 * @param totalMicros the CPU time on all nodes and routers together
 * @param latencyMicros a request's latency, divided by the requests in flight; 0 unless the
 *     workload states their number
 * @param inFlight the requests in flight that the costs assume
 */
public record Sizing(
    GoalBounds bounds,
    int shards,
    List<Integer> counts,
    List<NodeLoad> loads,
    double totalMicros,
    double latencyMicros,
    double inFlight,
    int pods) {

  /** The share of the busiest node's load from which a node counts as equally busy. */
  static final double AS_BUSY = 0.99;

  /** The additional load that is accepted to save pods or shards. */
  static final double HARDLY_MORE = 1.02;

  /** The gain that justifies other keys, or other counts for their sake. */
  static final double NOTICEABLY_MORE = 1.05;

  /** Predicted throughputs that differ by less than this factor do not rank two plans. */
  static final double LOAD_TOLERANCE = 1.1;

  /**
   * The exponent of the norm that combines the loads of all groups. If each load has an independent
   * Fréchet-distributed error factor of this shape, the expected maximum is proportional to that
   * norm. A shape of 4 is an error of about 30 % (decision 46).
   */
  private static final double LOAD_NORM = 4;

  public Sizing {
    counts = List.copyOf(counts);
    loads = List.copyOf(loads);
  }

  int routers() {
    return counts.getFirst();
  }

  /** Returns the number of partitions of the part at this position. */
  int partitions(int part) {
    return counts.get(part + 1);
  }

  /** Whether some part has several partitions. */
  boolean isPartitioned() {
    return counts.stream().skip(1).anyMatch(count -> count > 1);
  }

  /** Returns the CPU time on the busiest node of a group. */
  double micros(int group) {
    return loads.get(group).micros();
  }

  /** Returns the inverse of the throughput, which the busiest node, the cores or latency limit. */
  double micros() {
    return Math.max(busiestMicros(), floorMicros());
  }

  private double floorMicros() {
    return Math.max(bounds.enough(totalMicros), latencyMicros);
  }

  /** Returns the first group with the busiest node. */
  int busiestGroup() {
    int busiest = 0;
    for (int group = 1; group < loads.size(); group++) {
      busiest = micros(group) > micros(busiest) ? group : busiest;
    }
    return busiest;
  }

  double busiestMicros() {
    return micros(busiestGroup());
  }

  /** Whether the requests in flight are too few to saturate any node. */
  public boolean isLatencyBound() {
    return latencyMicros >= micros() && latencyMicros > 0;
  }

  /**
   * Returns a soft maximum of the loads. Every group that is almost as busy as the busiest raises
   * it, because that group may be the real bottleneck.
   */
  double combinedMicros() {
    double sum = 0;
    for (NodeLoad load : loads) {
      sum += StrictMath.pow(Math.max(load.micros(), floorMicros()), LOAD_NORM);
    }
    return StrictMath.pow(sum, 1 / LOAD_NORM);
  }

  boolean fitsPods() {
    return pods <= bounds.pods();
  }

  /** Whether the throughput goal is met if there are enough cores. */
  boolean isFastEnough() {
    return Math.max(busiestMicros(), latencyMicros) <= bounds.micros();
  }

  /** Whether all goals are met. */
  boolean meets() {
    return fitsPods() && isFastEnough() && totalMicros <= bounds.cpuMicros();
  }

  /** Returns whether this serves the goals noticeably better than another sizing. */
  boolean isBetterThan(Sizing other) {
    if (meets() != other.meets()) {
      return meets();
    }
    return (meets() && bounds.hasThroughput() && pods != other.pods)
        ? pods < other.pods
        : micros() * NOTICEABLY_MORE < other.micros();
  }
}
