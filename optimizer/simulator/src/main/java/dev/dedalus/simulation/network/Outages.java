package dev.dedalus.simulation.network;

import dev.dedalus.value.Value.NodeValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The current faults of a simulated network: nodes that are down or frozen, and links that lose
 * messages.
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

  /** Whether a running node has something to process. */
  boolean isBusy(SimulatedNode node) {
    return node.isBusy() && isRunning(node.logical());
  }

  /** Returns the nodes that are up, or all of them if none is. */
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

  /** Whether a message that is sent now is lost. A null sender is a client. */
  boolean isLost(@Nullable NodeValue sender, NodeValue receiver) {
    return down.contains(receiver)
        || (sender != null && lossy.contains(new Link(sender, receiver)));
  }

  private record Link(NodeValue from, NodeValue to) {}
}
