package dev.dedalus.simulation.network;

import dev.dedalus.value.Value.NodeValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What does not work in a simulated network: nodes that are down or frozen, and messages that are
 * lost.
 */
final class Outages {
  private final Set<NodeValue> down = new HashSet<>();
  private final Set<NodeValue> frozen = new HashSet<>();
  private final Set<Link> lossy = new HashSet<>();

  /** Copies the nodes that are down and the lossy links. A restart ends a freeze. */
  void inherit(Outages ancestor) {
    down.addAll(ancestor.down);
    lossy.addAll(ancestor.lossy);
  }

  boolean isEmpty() {
    return down.isEmpty() && frozen.isEmpty() && lossy.isEmpty();
  }

  void crash(NodeValue node) {
    down.add(node);
  }

  void start(NodeValue node) {
    down.remove(node);
  }

  void freeze(NodeValue node, boolean begins) {
    if (begins) {
      frozen.add(node);
    } else {
      frozen.remove(node);
    }
  }

  /** Whether a logical node takes steps: it is neither down nor frozen. */
  boolean isRunning(NodeValue node) {
    return !down.contains(node) && !frozen.contains(node);
  }

  /** Whether something waits for a node that takes steps. */
  boolean isBusy(SimulatedNode node) {
    return node.isBusy() && isRunning(node.logical());
  }

  /** Those that are not down, or all if all are. */
  List<NodeValue> reachable(List<NodeValue> nodes) {
    List<NodeValue> up = nodes.stream().filter(node -> !isDown(node)).toList();
    return up.isEmpty() ? nodes : up;
  }

  void lose(NodeValue from, NodeValue to) {
    lossy.add(new Link(from, to));
  }

  void heal(NodeValue from, NodeValue to) {
    lossy.remove(new Link(from, to));
  }

  boolean isDown(NodeValue node) {
    return down.contains(node);
  }

  /** Whether what is sent now does not arrive; a sender of null is a client. */
  boolean isLost(@Nullable NodeValue sender, NodeValue receiver) {
    return down.contains(receiver)
        || (sender != null && lossy.contains(new Link(sender, receiver)));
  }

  private record Link(NodeValue from, NodeValue to) {}
}
