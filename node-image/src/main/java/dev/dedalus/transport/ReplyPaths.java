package dev.dedalus.transport;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells a starting router whether replies can reach it. They arrive on connections that the nodes
 * open, which a node does when the router has greeted it. Used by the network's thread.
 */
public final class ReplyPaths {
  /** How long a node that is down delays the router. The other nodes may be able to answer. */
  static final long DOWN_MILLIS_MAX = 5_000;

  /** How long a node that runs may take to find the router, which exceeds a usual DNS cache. */
  static final long LOOKUP_MILLIS_MAX = 35_000;

  private final PeerNetwork network;
  private final List<String> nodes;

  /** Watches the connections from these nodes. */
  public ReplyPaths(PeerNetwork network, List<String> nodes) {
    this.network = network;
    this.nodes = List.copyOf(nodes);
  }

  /** Returns the names of the nodes that send replies. */
  public static List<String> senders(Placement placement) {
    Set<String> parts =
        Routes.of(placement).stream()
            .filter(route -> route.to().equals(Route.CLIENT))
            .map(Route::from)
            .collect(Collectors.toSet());
    return placement.nodes().stream()
        .filter(node -> parts.contains(node.part()))
        .map(PhysicalNode::name)
        .toList();
  }

  /** Starts to connect to each node that has no connection from the router. */
  public void greet() {
    nodes.forEach(node -> network.peer(node).link().connectIfIdle());
  }

  /** Returns a node that the router still waits for, so long after its first greeting. */
  public Optional<String> awaited(long millis) {
    return nodes.stream().filter(node -> isAwaited(network.peer(node), millis)).findFirst();
  }

  private static boolean isAwaited(Peer node, long millis) {
    return node.link().isOpen()
        ? !node.hasConnected() && millis < LOOKUP_MILLIS_MAX
        : millis < DOWN_MILLIS_MAX;
  }
}
