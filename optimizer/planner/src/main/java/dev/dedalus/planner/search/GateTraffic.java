package dev.dedalus.planner.search;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.cost.CostTerm;
import dev.dedalus.cost.JointSteps;
import dev.dedalus.cost.Loads;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.Measurement;
import dev.dedalus.cost.NodeWork;
import dev.dedalus.cost.RowKindVector;
import dev.dedalus.cost.RuleWork;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The costs of an acknowledged, keyed or joint gate that grow with the number of downstream
 * partitions.
 *
 * @param from the group of the upstream part, which is its position plus 1
 * @param to the group of the downstream part
 * @param exchanges the batches and barriers that a request causes, on all logical nodes together
 * @param broadcastMicros what a request costs the upstream node for each further partition
 * @param replicatedMicros the work for a request that every partition repeats
 */
record GateTraffic(
    int from,
    int to,
    double exchanges,
    double broadcastMicros,
    double replicatedMicros,
    JointSteps joint) {

  /** Returns the traffic of each gate whose downstream part can have several partitions. */
  static List<GateTraffic> of(Placement placement, Loads loads, MachineProfile profile) {
    return placement.gates().stream()
        .filter(gate -> gate.delivery() != Gate.Delivery.ORDERED)
        .map(gate -> of(placement, gate, loads, profile))
        .toList();
  }

  private static GateTraffic of(
      Placement placement, Gate gate, Loads loads, MachineProfile profile) {
    Measurement measured = loads.measured();
    double barriers = 0;
    for (Route route : Routes.of(placement)) {
      if (route.to().equals(gate.to()) && route.waitsForBarrier(placement)) {
        barriers += measured.messages(route.from(), route.relation());
      }
    }
    double rowMicros =
        rows(measured, gate, gate.replicated()) * (profile.messageMicros() + profile.gateMicros());
    double ruleMicros = rowMicros == 0 ? 0 : replicatedRules(placement, gate, measured, profile);
    return new GateTraffic(
        1 + placement.parts().indexOf(placement.part(gate.from())),
        1 + placement.parts().indexOf(placement.part(gate.to())),
        rows(measured, gate, gate.channels()) + barriers,
        rowMicros * loads.part(gate.from()).busiestPart(),
        (rowMicros + ruleMicros) * loads.part(gate.to()).busiestPart(),
        JointSteps.of(placement, gate, loads));
  }

  private static double rows(Measurement measured, Gate gate, Set<String> channels) {
    return channels.stream().mapToDouble(name -> measured.messages(gate.from(), name)).sum();
  }

  /** The cost of the downstream rules that read only broadcast rows and the EDB. */
  private static double replicatedRules(
      Placement placement, Gate gate, Measurement measured, MachineProfile profile) {
    Part part = placement.part(gate.to());
    EdbRelations replicated = EdbRelations.ofPartitions(placement, part);
    Map<String, Double> derived = measured.derived().getOrDefault(part.name(), new TreeMap<>());
    RuleWork work = new RuleWork(placement, part);
    RowKindVector rows =
        part.rules().stream()
            .filter(replicated::isEdbRule)
            .map(rule -> work.of(rule).times(derived.getOrDefault(rule.id(), 0.0)))
            .reduce(RowKindVector.NONE, RowKindVector::plus);
    return CostTerm.micros(NodeWork.NONE.deriving(rows, 0, 0), profile);
  }
}
