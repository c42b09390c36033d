package dev.dedalus.cli.calibrate;

import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.ObservedLoad;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.Workload.RequestLoad;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.PlanningProblem;
import dev.dedalus.semantics.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Derives the workload, the cost coefficients and the key skew from a running protocol, by scaling
 * a profile until it matches the CPU time of the busiest nodes.
 */
public final class ObservedCosts {
  /** Keeps a price positive where the shared prices alone exceed the measurement. */
  private static final double FACTOR_MIN = 0.1;

  private final Plan plan;
  private final ObservedLoad load;
  private final MachineProfile base;
  private final ToDoubleFunction<String> cores;
  private final Workload workload;

  /**
   * Combines a plan with its measurements.
   *
   * @param base the profile to scale
   * @param access says whether clients use TLS and tokens
   * @param cores the CPU allowance of each process, at most 1
   */
  public ObservedCosts(
      Plan plan,
      ObservedLoad load,
      MachineProfile base,
      ClientCalls access,
      ToDoubleFunction<String> cores) {
    this.plan = plan;
    this.load = load;
    this.base = base;
    this.cores = cores;
    this.workload = observe(plan, load, access);
  }

  /** Payload sizes and keys do not show in the metrics, so they stay as planned. */
  private static Workload observe(Plan plan, ObservedLoad load, ClientCalls access) {
    boolean isBinary = load.transport() == ClientTransport.BINARY;
    Map<String, Double> counts = new LinkedHashMap<>();
    for (Request request : plan.program().requests()) {
      counts.put(
          request.relation(),
          load.sent().getOrDefault(request.relation(), 0.0) / copies(plan, request));
    }
    double all = counts.values().stream().mapToDouble(count -> count).sum();
    List<RequestLoad> requests = new ArrayList<>();
    counts.forEach((name, count) -> {
      double share = Math.round(1_000 * count / all) / 1_000.0;
      RequestLoad planned =
          plan.workload().requests().stream()
              .filter(request -> request.name().equals(name))
              .findFirst()
              .orElse(new RequestLoad(name, 0, Workload.PAYLOAD_BYTES));
      if (share > 0) {
        requests.add(
            new RequestLoad(name, share, planned.payloadBytes(), planned.keyed() && !isBinary));
      }
    });
    return new Workload(
        requests.isEmpty() ? plan.workload().requests() : requests,
        load.transport() == ClientTransport.HTTP ? OptionalInt.empty() : plan.workload().clients(),
        plan.workload().concurrency(),
        access.over(isBinary ? ClientTransport.BINARY : load.transport()),
        plan.workload().data());
  }

  /** Returns the number of messages that a router sends for one request. */
  private static int copies(Plan plan, Request request) {
    int parts =
        Routes.of(plan.placement()).stream()
            .filter(route ->
                route.from().equals(Route.CLIENT) && route.relation().equals(request.relation()))
            .mapToInt(route ->
                route.kind() == Route.Kind.ALL ? plan.placement().part(route.to()).partitions() : 1)
            .sum();
    int instances = plan.program().component(request.component()).instances();
    return Math.max(1, parts) * (request.target() == Request.Target.ALL ? instances : 1);
  }

  /** Returns the mix of requests and the transport that the routers have seen. */
  public Workload workload() {
    return workload;
  }

  /** Returns the profile with which the planner predicts the measured costs. */
  public MachineProfile profile() {
    List<String> parts = plan.placement().parts().stream().map(Part::name).toList();
    double skew =
        plan.placement().parts().stream()
            .filter(part -> part.partitions() > 1)
            .mapToDouble(part -> skew(part.name()))
            .reduce(1, Math::max);
    // The observed time of the busiest node includes the skew, so its prediction must too.
    Map<String, Double> predicted = predict(base.times(1, 1, skew));
    double nodes =
        ratio(
            parts.stream().mapToDouble(this::micros).sum(),
            parts.stream().mapToDouble(part -> predicted.getOrDefault(part, 0.0)).sum());
    // Routers share the prices of sockets and bytes with the nodes.
    double shared = predict(base.times(nodes, 0, skew)).getOrDefault(Prediction.ROUTER, 0.0);
    double own = predict(base.times(nodes, 1, skew)).getOrDefault(Prediction.ROUTER, 0.0) - shared;
    double seen = micros(Prediction.ROUTER);
    double routers = seen > 0 && own > 0 ? Math.max(FACTOR_MIN, (seen - shared) / own) : 1;
    return base.times(nodes, routers, skew);
  }

  /**
   * Returns the cost factors with which the base profile predicts the measured costs.
   *
   * @param isLoaded whether a part, or {@code router}, has so much load that its costs per request
   *     no longer fall
   */
  public CostFactors factors(Predicate<String> isLoaded) {
    Map<String, Double> predicted = predict(base);
    Map<String, String> names = new TreeMap<>(Map.of(Prediction.ROUTER, CostFactors.ROUTER));
    plan.placement().parts().forEach(part -> names.put(part.name(), part.component()));
    return base.factors()
        .corrected(
            names.entrySet().stream()
                .map(part ->
                    new CostFactors.Measured(
                        part.getValue(),
                        micros(part.getKey()),
                        predicted.getOrDefault(part.getKey(), 0.0),
                        isLoaded.test(part.getKey())))
                .toList());
  }

  private Map<String, Double> predict(MachineProfile profile) {
    PlanningProblem task =
        new PlanningProblem(
            plan.program(), workload, plan.goals(), profile, CancellationToken.NONE);
    int routers = Math.max(1, load.of(Prediction.ROUTER).size());
    return task.predict(plan.placement(), routers).loadMicrosPerRequest();
  }

  private static double ratio(double seen, double predicted) {
    return seen > 0 && predicted > 0 ? seen / predicted : 1;
  }

  /** Returns the process of a part, or the router, that uses most of its CPU allowance. */
  public Optional<BenchReport.Node> busiest(String part) {
    return load.of(part).stream().max(Comparator.comparingDouble(this::occupiedMicros));
  }

  /** Returns how long a request occupies the busiest process of a part. */
  public double micros(String part) {
    return busiest(part).map(this::occupiedMicros).orElse(0.0);
  }

  /** Under a CPU limit, a process is as slow as on a slower machine. */
  private double occupiedMicros(BenchReport.Node node) {
    return node.work().cpuMicros() / cores.applyAsDouble(node.name());
  }

  /**
   * Returns the messages of the partition of a part that receives most, relative to the mean. The
   * instances of a partition count together, because their roles can differ.
   */
  public double skew(String part) {
    Map<String, Integer> partitions =
        plan.placement().nodes().stream()
            .collect(Collectors.toMap(PhysicalNode::name, PhysicalNode::partition));
    DoubleSummaryStatistics received =
        load.of(part).stream()
            .collect(
                Collectors.groupingBy(
                    node ->
                        partitions.containsKey(node.name())
                            ? "#" + partitions.get(node.name())
                            : node.name(),
                    Collectors.summingDouble(node -> node.work().received())))
            .values()
            .stream()
            .mapToDouble(count -> count)
            .summaryStatistics();
    return received.getSum() > 0 ? received.getMax() / received.getAverage() : 1;
  }
}
