package dev.dedalus.router.request;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.replication.ReplicatedLog;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Learns the leader of an unsharded replicated log from its replies, so that requests need no
 * forwarding. A type of request follows its replies only once another instance has answered it.
 * Requests that every replica answers itself therefore stay spread over the replicas.
 */
final class LeaderHints {
  private static final int UNKNOWN = -1;

  /** The replicas of all logs by name; empty in a sharded plan, whose shards prefer a leader. */
  private final Map<String, PhysicalNode> replicas = new HashMap<>();

  /** The instance that has answered last, by request number. */
  private final int[] leaders;

  LeaderHints(int requestTypes, Placement placement) {
    leaders = new int[requestTypes];
    Arrays.fill(leaders, UNKNOWN);
    if (placement.shards() == 1) {
      for (ReplicatedLog log : ReplicatedLog.of(placement.program())) {
        placement.nodes().stream()
            .filter(node -> node.component().equals(log.component()))
            .forEach(node -> replicas.put(node.name(), node));
      }
    }
  }

  /** Returns the leader for a new request, or the request's own instance if none is known. */
  int instanceFor(InFlightRequest request) {
    int leader = leaders[request.entry().number()];
    return leader == UNKNOWN ? request.instance() : leader;
  }

  /** Records that the node with this name has answered a request. */
  void answered(InFlightRequest request, String from) {
    RequestType entry = request.entry();
    PhysicalNode replica = replicas.get(from);
    if (replica != null
        && entry.hasChoice()
        && replica.component().equals(entry.request().component())
        && (leaders[entry.number()] != UNKNOWN
            || (replica.instance() != request.instance() && !request.isMoved()))) {
      leaders[entry.number()] = replica.instance();
    }
  }
}
