package dev.dedalus.planner.search;

import dev.dedalus.plan.Goals;

/**
 * The goals, expressed as bounds on the pods and on the CPU time that a request may cost, in
 * microseconds.
 *
 * @param micros the cost per request on one node at which the throughput goal is just met; infinite
 *     without a throughput goal
 * @param pods the maximum number of pods
 * @param cpuMicros the maximum cost per request on all nodes together; infinite without both a CPU
 *     goal and a throughput goal
 * @param cores the maximum number of cores; infinite without a CPU goal
 */
public record GoalBounds(double micros, long pods, double cpuMicros, double cores) {
  /** The maximum utilization of a node at the promised throughput. */
  public static final double UTILISATION = 0.7;

  /** The maximum number of pods of any plan. */
  public static final int PODS_MAX = 10_000;

  private static final double MICROS_PER_SECOND = 1e6;

  public static GoalBounds of(Goals goals) {
    double rate = goals.throughputPerSecond().orElse(0);
    double cores = goals.maxCpu().orElse(Double.POSITIVE_INFINITY);
    return new GoalBounds(
        rate == 0 ? Double.POSITIVE_INFINITY : UTILISATION * MICROS_PER_SECOND / rate,
        Math.min(goals.maxPods().orElse(PODS_MAX), PODS_MAX),
        rate == 0 ? Double.POSITIVE_INFINITY : cores * MICROS_PER_SECOND / rate,
        cores);
  }

  /** Whether there is anything to plan for. */
  public static boolean isAny(Goals goals) {
    return goals.throughputPerSecond().orElse(0) > 0
        || goals.maxPods().isPresent()
        || goals.maxCpu().isPresent();
  }

  boolean hasThroughput() {
    return !Double.isInfinite(micros);
  }

  /** The load of the busiest node below which the core budget limits the throughput. */
  double enough(double totalMicros) {
    return totalMicros / cores;
  }
}
