package dev.dedalus.planner.explain;

import dev.dedalus.cost.CostTerm;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.NodeWork;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Prediction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * What a request costs the busiest node of a part, or a router.
 *
 * @param part its name, or {@code router}
 * @param nodes how many nodes the part has, or how many routers there are
 * @param micros all of it, in microseconds of a core
 * @param terms what that is made of, by the unit of the cost term
 * @param busy share of a core at the most requests that the plan can take
 */
public record NodeCost(
    String part, int nodes, double micros, SequencedMap<String, Double> terms, double busy) {
  private static final String BATCHES = CostTerm.all().getFirst().unit();

  /** The routers, then each part. */
  static List<NodeCost> of(CostedPlacement costed, MachineProfile profile) {
    List<NodeCost> costs = new ArrayList<>();
    int routers = costed.routers();
    NodeWork router = costed.loads().router().busiest().times(1.0 / routers);
    MachineProfile prices = profile.ofRouters();
    SequencedMap<String, Double> ofRouter = terms(router, prices, routers);
    if (costed.loads().callMicros() > 0) {
      ofRouter.put("HTTP", costed.loads().callMicros() / routers);
    }
    costs.add(cost(costed, Prediction.ROUTER, routers, ofRouter));
    for (Part part : costed.placement().parts()) {
      int instances = costed.loads().part(part.name()).instances();
      NodeWork work =
          costed
              .loads()
              .part(part.name())
              .busiest()
              .times(costed.shares().getOrDefault(part.name(), 1.0));
      int nodes = instances * part.partitions();
      costs.add(cost(costed, part.name(), nodes, terms(work, profile, part.partitions())));
    }
    return costs;
  }

  private static NodeCost cost(
      CostedPlacement costed, String name, int nodes, SequencedMap<String, Double> terms) {
    Prediction prediction = costed.prediction();
    double micros = prediction.loadMicrosPerRequest().getOrDefault(name, 0.0);
    double busy = micros * prediction.throughputPerSecond() / 1e6;
    terms.replaceAll((_, term) -> costed.loads().factors().of(name) * term);
    double shared = terms.values().stream().mapToDouble(Double::doubleValue).sum();
    terms.replace(BATCHES, Math.max(0, micros - shared));
    return new NodeCost(name, nodes, micros, terms, busy);
  }

  /** What the busiest of several nodes shares with the others; not yet what its batches cost. */
  private static SequencedMap<String, Double> terms(
      NodeWork work, MachineProfile prices, int nodes) {
    SequencedMap<String, Double> terms = new LinkedHashMap<>();
    double skew = Math.min(nodes, prices.skew());
    CostTerm.all().forEach(term -> terms.put(term.unit(), skew * term.price(work.in(0), prices)));
    return terms;
  }
}
