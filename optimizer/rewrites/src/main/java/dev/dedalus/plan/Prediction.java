package dev.dedalus.plan;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The predicted performance of a plan.
 *
 * @param throughputPerSecond the requests per second at which the busiest node is saturated
 * @param busiest the part of that node, or {@code router}
 * @param addedHops the message delays that the plan adds to a request
 * @param pods physical nodes and routers
 * @param loadMicrosPerRequest of the busiest node of each part, and of a router
 */
public record Prediction(
    double throughputPerSecond,
    String busiest,
    int addedHops,
    int pods,
    SortedMap<String, Double> loadMicrosPerRequest) {
  /** The name under which the routers are listed among the parts. */
  public static final String ROUTER = "router";

  public Prediction {
    loadMicrosPerRequest = Collections.unmodifiableSortedMap(new TreeMap<>(loadMicrosPerRequest));
  }

  /** Returns the prediction of a plan whose costs are unknown. Its throughput is 0. */
  public static Prediction unestimated(int pods) {
    return new Prediction(0, "", 0, pods, new TreeMap<>());
  }

  /** Returns the CPU time per request of the busiest node, or 0 without an estimate. */
  public double busiestMicros() {
    return loadMicrosPerRequest.getOrDefault(busiest, 0.0);
  }

  /** Whether the throughput and the loads come from a cost estimate. */
  public boolean isEstimated() {
    return !busiest.isEmpty();
  }
}
