package dev.dedalus.planner.explain;

import dev.dedalus.cost.Loads;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.RequestPaths;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import dev.dedalus.planner.search.GoalBounds;
import dev.dedalus.planner.search.PlanningProblem;
import dev.dedalus.planner.search.ShardCostModel;
import dev.dedalus.planner.search.ThroughputPredictor;
import dev.dedalus.semantics.contract.ServiceContract;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A placement with its measured loads and its predicted throughput.
 *
 * @param shares by part, the share of its busiest instance's work that its busiest node does
 */
public record CostedPlacement(
    Placement placement,
    int routers,
    Loads loads,
    Prediction prediction,
    SortedMap<String, Double> shares) {
  public CostedPlacement {
    shares = Collections.unmodifiableSortedMap(new TreeMap<>(shares));
  }

  static CostedPlacement of(PlanningProblem task, Placement placement, int routers) {
    GoalBounds bounds = GoalBounds.of(task.goals());
    SortedMap<String, Double> shares = new TreeMap<>();
    if (placement.shards() > 1) {
      ShardCostModel model = ShardCostModel.measure(task);
      placement
          .parts()
          .forEach(part -> shares.put(part.name(), model.share(part, placement.shards())));
      Prediction prediction = model.predict(placement, routers, bounds);
      return new CostedPlacement(placement, routers, model.ofOneShard(), prediction, shares);
    }
    placement.parts().forEach(part -> shares.put(part.name(), 1.0 / part.partitions()));
    Loads loads = task.loads(placement);
    Prediction prediction = ThroughputPredictor.of(placement, routers, loads, task);
    return new CostedPlacement(placement, routers, loads, prediction, shares);
  }

  /**
   * Where messages go, in the order of what sends them. The generated channels of a replicated
   * component are listed only if requests use them.
   */
  public List<Route> routes() {
    boolean isExpansion = ServiceContract.isService(placement.program());
    return Routes.of(placement).stream()
        .filter(route -> !isExpansion || !route.from().equals(route.to()) || messages(route) > 0)
        .toList();
  }

  /**
   * Says how the messages of a route find their partition, and what they wait for; may be empty.
   */
  public String delivery(Route route) {
    boolean isLogged =
        placement.gates().stream().anyMatch(gate -> gate.logged().contains(route.relation()));
    return Stream.of(
            route.choice(),
            isLogged ? "logged" : "",
            route.waitsForBarrier(placement) ? "after a barrier" : "")
        .filter(words -> !words.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** How many messages of a route a request causes. */
  public double messages(Route route) {
    return loads.measured().messages(route.from(), route.relation());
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
    int fsyncs = RequestPaths.addedFsyncs(placement);
    return String.format(
            Locale.ROOT,
            "%,.0f requests/s on %d pods",
            prediction.throughputPerSecond(),
            prediction.pods())
        + (placement.shards() == 1 ? "" : " in " + placement.shards() + " shards")
        + hops
        + (fsyncs == 0 ? "" : ", " + fsyncs + (fsyncs == 1 ? " added fsync" : " added fsyncs"));
  }
}
