package dev.dedalus.cli.calibrate;

import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.explain.ExplainedPlan;
import java.util.List;
import java.util.SortedMap;

/**
 * Derives cost coefficients and key skew from a running protocol, by scaling the shipped
 * coefficients until they match the CPU time observed on its busiest nodes.
 */
public final class ObservedCosts {
  private static final String ROUTER = "router";

  private final Plan plan;
  private final List<BenchReport.Node> nodes;

  private ObservedCosts(Plan plan, List<BenchReport.Node> nodes) {
    this.plan = plan;
    this.nodes = nodes;
  }

  /**
   * The profile.
   *
   * @param plan what runs
   * @param nodes what all its processes did for a request
   */
  public static MachineProfile of(Plan plan, List<BenchReport.Node> nodes) {
    return new ObservedCosts(plan, nodes).profile();
  }

  private MachineProfile profile() {
    double skew =
        plan.placement().parts().stream()
            .filter(part -> part.partitions() > 1)
            .mapToDouble(part -> skew(part.name()))
            .reduce(1, Math::max);
    // The observed time of the busiest node includes the skew, so its prediction must too.
    SortedMap<String, Double> loads =
        ExplainedPlan.of(plan, MachineProfile.SHIPPED.times(1, 1, skew))
            .shown()
            .prediction()
            .loadMicrosPerRequest();
    double predicted = 0;
    double seen = 0;
    for (Part part : plan.placement().parts()) {
      predicted += loads.getOrDefault(part.name(), 0.0);
      seen += busiestMicros(part.name());
    }
    double router = loads.getOrDefault(ROUTER, 0.0);
    return MachineProfile.SHIPPED.times(
        times(seen, predicted), times(busiestMicros(ROUTER), router), skew);
  }

  private static double times(double seen, double predicted) {
    return seen > 0 && predicted > 0 ? seen / predicted : 1;
  }

  private double busiestMicros(String part) {
    return nodes.stream()
        .filter(node -> node.component().equals(part))
        .mapToDouble(node -> node.work().cpuMicros())
        .max()
        .orElse(0);
  }

  /** What the node of a part receives that receives most, over the mean. */
  private double skew(String part) {
    var received =
        nodes.stream()
            .filter(node -> node.component().equals(part))
            .mapToDouble(node -> node.work().received())
            .summaryStatistics();
    return received.getSum() > 0 ? received.getMax() / received.getAverage() : 1;
  }
}
