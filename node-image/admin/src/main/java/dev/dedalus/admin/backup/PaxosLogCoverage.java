package dev.dedalus.admin.backup;

import static dev.dedalus.plan.PaxosSchema.ACCEPTOR;
import static dev.dedalus.plan.PaxosSchema.REPLICA;

import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.CopyReport;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.PaxosSchema;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Checks that some nodes of a state machine on {@code lib/paxos} have no gap between a replica's
 * state and the log.
 *
 * <p>Readiness alone does not show this. The other nodes abandon a replica that is cut off, and
 * trim the log past it, but that replica stays ready until it hears from them again. With only that
 * replica, acknowledged writes would be lost.
 */
public record PaxosLogCoverage(Placement placement, PaxosSchema paxos) {
  /** Returns the check for a program, or empty if the program does not use the library. */
  public static Optional<PaxosLogCoverage> of(Placement placement) {
    return PaxosSchema.of(DurableSchema.of(placement))
        .map(paxos -> new PaxosLogCoverage(placement, paxos));
  }

  /** Returns the relations that the nodes must report. */
  List<String> relations() {
    return List.of(paxos.position(), paxos.acceptorTrimPoint(), paxos.replicaTrimPoint());
  }

  /**
   * Asks the running nodes whether they can rebuild a node, and returns the gap if they cannot.
   *
   * @param running the state transfer ports of the nodes that are up, by physical name
   * @throws IOException if one of those nodes does not report
   */
  public Optional<String> objectionToLosing(PhysicalNode lost, Map<String, Endpoint> running)
      throws IOException {
    if (!lost.component().equals(REPLICA)) {
      return Optional.empty();
    }
    ShardRange shards = placement.shardsOf(lost);
    SortedMap<String, ShardHost> others = DurableNodes.of(placement);
    others.keySet().retainAll(running.keySet());
    others
        .values()
        .removeIf(node -> node.logical().equals(lost.logical()) || !node.shards().overlaps(shards));
    try (ConsistentSnapshot copies =
        ConsistentSnapshot.copyAndReport(others, running, relations())) {
      SortedMap<String, CopyReport> reports = copies.reports();
      Set<NodeValue> unready =
          placement.nodes().stream()
              .filter(node ->
                  reports.containsKey(node.name())
                      && reports.get(node.name()).unready().isPresent())
              .map(PhysicalNode::logical)
              .collect(Collectors.toUnmodifiableSet());
      return objection(reports, unready, shards);
    }
  }

  /**
   * Returns a description of the first gap in any shard, or empty if there is none.
   *
   * @param unready the logical nodes whose state may be incomplete
   */
  Optional<String> objection(Map<String, CopyReport> reports, Set<NodeValue> unready) {
    return objection(reports, unready, new ShardRange(0, placement.shards(), placement.shards()));
  }

  private Optional<String> objection(
      Map<String, CopyReport> reports, Set<NodeValue> unready, ShardRange shards) {
    long[] position = new long[placement.shards()];
    long[] trimmed = new long[placement.shards()];
    Arrays.fill(trimmed, 1);
    for (PhysicalNode node : placement.nodes()) {
      CopyReport report = reports.get(node.name());
      if (report == null || !List.of(ACCEPTOR, REPLICA).contains(node.component())) {
        continue;
      }
      for (CopyReport.Maximum maximum : report.maxima()) {
        int shard = maximum.shard();
        if (!placement.shardsOf(node).contains(shard)) {
          return Optional.of(node.name() + " has reported shard " + shard + " of another plan");
        }
        if (!maximum.relation().equals(paxos.position())) {
          trimmed[shard] = Math.max(trimmed[shard], maximum.value());
        } else if (node.component().equals(REPLICA) && !unready.contains(node.logical())) {
          position[shard] = Math.max(position[shard], maximum.value());
        }
      }
    }
    for (int shard = shards.first(); shard < shards.end(); shard++) {
      if (position[shard] < trimmed[shard]) {
        return Optional.of(gap(shard, position[shard], trimmed[shard]));
      }
    }
    return Optional.empty();
  }

  private String gap(int shard, long position, long trimmed) {
    return "the other replicas%s have only reached slot %d, and the log is trimmed below slot %d"
        .formatted(placement.shards() > 1 ? " of shard " + shard : "", position, trimmed);
  }
}
