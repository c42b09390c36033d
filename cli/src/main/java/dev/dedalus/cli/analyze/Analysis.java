package dev.dedalus.cli.analyze;

import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.ObservedLoad;
import dev.dedalus.cli.bench.ProcessWork;
import dev.dedalus.cli.calibrate.ObservedCosts;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Workload;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The measured costs of a running protocol beside its plan's predictions.
 *
 * @param workload as the routers have seen it
 * @param parts the routers, and then the parts of the plan
 */
record Analysis(
    Deployment deployment,
    double perSecond,
    Workload workload,
    List<PartCosts> parts,
    Remedy remedy) {
  /** The utilization from which a loaded part counts as the bottleneck. */
  private static final double BOTTLENECK = 0.7;

  /** From this utilization on, a router's costs per request hardly fall with more load. */
  private static final double ROUTER_LOADED = 0.35;

  /** The same for a node with large steps. Below it, heartbeats and timers could dominate. */
  private static final double NODE_LOADED = 0.1;

  /** The size of a large step (docs/operate/scaling.md#saturation). */
  private static final double STEP_MESSAGES = 32;

  private static final double STEP_MICROS = 2_000;

  /**
   * The busiest process of a part, or the busiest router.
   *
   * @param utilization as a fraction of its CPU allowance
   * @param isLoaded whether more load would hardly lower its costs per request
   */
  record PartCosts(
      String name,
      int pods,
      double predictedMicros,
      double measuredMicros,
      double utilization,
      double skew,
      boolean isLoaded) {}

  /** Analyzes a load. This plans the program again. */
  static Analysis of(Deployment deployment, ObservedLoad load) {
    ObservedCosts costs = deployment.costs(load);
    List<PartCosts> parts =
        Stream.concat(
                Stream.of(Prediction.ROUTER),
                deployment.plan().placement().parts().stream().map(Part::name))
            .map(name -> costs(deployment.plan(), load, costs, name))
            .toList();
    CostFactors factors =
        costs.factors(
            name -> parts.stream().anyMatch(part -> part.isLoaded() && part.name().equals(name)));
    return new Analysis(
        deployment,
        load.perSecond(),
        costs.workload(),
        parts,
        Remedy.find(deployment, costs.workload(), factors));
  }

  private static PartCosts costs(Plan plan, ObservedLoad load, ObservedCosts costs, String name) {
    boolean isRouter = name.equals(Prediction.ROUTER);
    int pods = load.of(name).size();
    double predicted = plan.predicted().loadMicrosPerRequest().getOrDefault(name, 0.0);
    double utilization = costs.micros(name) * load.perSecond() / 1e6;
    ProcessWork work = costs.busiest(name).map(BenchReport.Node::work).orElse(ProcessWork.NONE);
    boolean hasLargeSteps =
        work.received() >= STEP_MESSAGES * work.steps()
            || work.cpuMicros() >= STEP_MICROS * work.steps();
    return new PartCosts(
        name,
        pods,
        // The operator changes the number of routers without a new plan.
        isRouter ? predicted * plan.routers() / Math.max(1, pods) : predicted,
        costs.micros(name),
        utilization,
        costs.skew(name),
        isRouter ? utilization >= ROUTER_LOADED : utilization >= NODE_LOADED && hasLargeSteps);
  }

  /** Returns the part that limits the throughput; empty if the load is too low to tell. */
  Optional<PartCosts> bottleneck() {
    return parts.stream()
        .filter(part -> part.isLoaded() && part.utilization() >= BOTTLENECK)
        .max(Comparator.comparingDouble(PartCosts::utilization));
  }

  PartCosts busiest() {
    return bottleneck()
        .orElseGet(
            () -> Collections.max(parts, Comparator.comparingDouble(PartCosts::utilization)));
  }
}
