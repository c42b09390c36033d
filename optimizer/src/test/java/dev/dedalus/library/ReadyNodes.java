package dev.dedalus.library;

import dev.dedalus.evaluate.sim.SimulatedNetwork;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Value.NodeValue;

/** Which nodes of a simulated service on Paxos know again what they have to know. */
final class ReadyNodes {
  private static final int ROUNDS_MAX = 60;

  private final Placement placement;
  private final SimulatedNetwork network;

  ReadyNodes(Placement placement, SimulatedNetwork network) {
    this.placement = placement;
    this.network = network;
  }

  /** Whether a node is ready, or need not say so. */
  boolean isReady(NodeValue node) {
    return placement
        .program()
        .component(node.component())
        .ready()
        .map(relation -> holds(node, relation))
        .orElse(true);
  }

  private boolean holds(NodeValue node, String relation) {
    return placement.nodes().stream()
            .filter(each -> each.logical().equals(node))
            .anyMatch(each -> network.state(each).carried().containsKey(relation))
        || network.isReady(node);
  }

  /** Lets timers fire until all nodes are, as after a first start; whether that comes to an end. */
  boolean waitForAll() {
    for (int round = 0; round < ROUNDS_MAX && !areReady(); round++) {
      network.armTimers(1);
      if (!network.run()) {
        return false;
      }
    }
    return areReady();
  }

  private boolean areReady() {
    return placement.program().components().stream()
        .flatMap(component -> component.nodes().stream())
        .allMatch(this::isReady);
  }
}
