package dev.dedalus.drawing;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Route;
import dev.dedalus.planner.explain.CostedPlacement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * What is drawn of a placement.
 *
 * @param boxes clients first, then the parts
 * @param wires between two of them
 */
record Dataflow(List<Box> boxes, List<Wire> wires) {
  private record Ends(String from, String to, Optional<Gate> gate) {}

  static Dataflow of(CostedPlacement costed) {
    SequencedMap<Ends, List<Channel>> bundles = new LinkedHashMap<>();
    for (Route route : costed.routes()) {
      Ends ends = new Ends(route.from(), route.to(), gateOf(costed, route));
      bundles.computeIfAbsent(ends, none -> new ArrayList<>()).add(Channel.of(costed, route));
    }
    List<Wire> wires = new ArrayList<>();
    bundles.forEach(
        (ends, channels) -> wires.add(new Wire(ends.from(), ends.to(), ends.gate(), channels)));
    List<Box> boxes = new ArrayList<>(List.of(Box.ofClients(costed)));
    for (Part part : costed.placement().parts()) {
      Optional<Wire> among =
          wires.stream().filter(wire -> wire.connects(part.name(), part.name())).findFirst();
      boxes.add(Box.of(costed, part, among));
    }
    wires.removeIf(wire -> wire.from().equals(wire.to()));
    return new Dataflow(boxes, wires);
  }

  private static Optional<Gate> gateOf(CostedPlacement costed, Route route) {
    return costed.placement().gateAt(route.from()).filter(gate -> gate.carries(route.relation()));
  }
}
