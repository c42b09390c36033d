package dev.dedalus.planner.explain;

import dev.dedalus.cost.CostTerm;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.NodeWork;
import dev.dedalus.cost.PartLoad;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Prediction;
import dev.dedalus.planner.search.NodeLoad;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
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
    Loads loads = costed.loads();
    SequencedMap<String, Double> ofRouter = terms(loads.router().busiest(), profile.ofRouters());
    if (loads.callMicros() > 0) {
      ofRouter.put("HTTP", loads.callMicros());
    }
    costs.add(cost(costed, Prediction.ROUTER, costed.routers(), ofRouter));
    for (Part part : costed.placement().parts()) {
      PartLoad load = loads.part(part.name());
      int nodes = load.instances() * part.partitions();
      costs.add(cost(costed, part.name(), nodes, terms(load.busiest(), profile)));
    }
    return costs;
  }

  /** Scales the terms of a whole instance to the share of its busiest node. */
  private static NodeCost cost(
      CostedPlacement costed, String name, int nodes, SequencedMap<String, Double> terms) {
    NodeLoad load = Objects.requireNonNull(costed.costs().nodes().get(name));
    double whole = terms.values().stream().mapToDouble(Double::doubleValue).sum();
    terms.replaceAll((_, term) -> whole == 0 ? 0 : term * load.workMicros() / whole);
    terms.replace(BATCHES, load.batchMicros());
    double micros = costed.prediction().loadMicrosPerRequest().getOrDefault(name, 0.0);
    double busy = micros * costed.prediction().throughputPerSecond() / 1e6;
    return new NodeCost(name, nodes, micros, terms, busy);
  }

  private static SequencedMap<String, Double> terms(NodeWork work, MachineProfile prices) {
    SequencedMap<String, Double> terms = new LinkedHashMap<>();
    CostTerm.all().forEach(term -> terms.put(term.unit(), term.price(work, prices)));
    return terms;
  }
}
