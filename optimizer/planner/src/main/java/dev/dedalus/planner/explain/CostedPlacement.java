package dev.dedalus.planner.explain;

import dev.dedalus.cost.Loads;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.RequestPaths;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import dev.dedalus.planner.search.PlanCosts;
import dev.dedalus.planner.search.PlanningProblem;
import dev.dedalus.semantics.contract.ServiceContract;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A placement with its measured loads and its predicted throughput. */
public record CostedPlacement(int routers, PlanCosts costs, Prediction prediction) {

  static CostedPlacement of(PlanningProblem task, Placement placement, int routers) {
    PlanCosts costs = PlanCosts.measure(placement, routers, task);
    return new CostedPlacement(routers, costs, costs.prediction());
  }

  public Placement placement() {
    return costs.placement();
  }

  public Loads loads() {
    return costs.loads();
  }

  /**
   * Where messages go, in the order of what sends them. The generated channels of a replicated
   * component are listed only if requests use them.
   */
  public List<Route> routes() {
    boolean isExpansion = ServiceContract.isService(placement().program());
    return Routes.of(placement()).stream()
        .filter(route -> !isExpansion || !route.from().equals(route.to()) || messages(route) > 0)
        .toList();
  }

  /**
   * Says how the messages of a route find their partition, and what they wait for; may be empty.
   */
  public String delivery(Route route) {
    boolean isLogged =
        placement().gates().stream().anyMatch(gate -> gate.logged().contains(route.relation()));
    return Stream.of(
            route.choice(),
            placement().gates().stream().anyMatch(gate -> gate.isJointLink(route.relation()))
                ? "joint"
                : "",
            isLogged ? "logged" : "",
            route.waitsForBarrier(placement()) ? "after a barrier" : "")
        .filter(words -> !words.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** How many messages of a route a request causes. */
  public double messages(Route route) {
    return loads().measured().messages(route.from(), route.relation());
  }

  /**
   * What a request costs the busiest node, in microseconds.
   *
   * @param end a part, or {@code client} for the routers
   */
  public double micros(String end) {
    return prediction.loadMicrosPerRequest().getOrDefault(loaded(end), 0.0);
  }

  /** Whether nothing is busier than a part, or for {@code client} than the routers. */
  public boolean isBusiest(String end) {
    return prediction.busiest().equals(loaded(end));
  }

  private static String loaded(String end) {
    return end.equals(Route.CLIENT) ? Prediction.ROUTER : end;
  }

  /** {@code 49,840 requests/s on 8 pods, 1 message more to wait for}. */
  public String summary() {
    String hops =
        switch (prediction.addedHops()) {
          case 0 -> "";
          case 1 -> ", 1 added message hop";
          default -> ", " + prediction.addedHops() + " added message hops";
        };
    int fsyncs = RequestPaths.addedFsyncs(placement());
    return String.format(
            Locale.ROOT,
            "%,.0f requests/s on %d pods",
            prediction.throughputPerSecond(),
            prediction.pods())
        + (placement().shards() == 1 ? "" : " in " + placement().shards() + " shards")
        + hops
        + (fsyncs == 0 ? "" : ", " + fsyncs + (fsyncs == 1 ? " added fsync" : " added fsyncs"));
  }
}
