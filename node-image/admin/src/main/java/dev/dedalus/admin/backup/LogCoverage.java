package dev.dedalus.admin.backup;

import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.CopyReport;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that some nodes of a replicated state machine have no gap between a replica's state and
 * the log.
 *
 * <p>Readiness alone does not show this. The other nodes abandon a replica that is cut off, and
 * trim the log past it, but that replica stays ready until it hears from them again. With only that
 * replica, acknowledged writes would be lost.
 */
public record LogCoverage(Placement placement, List<ReplicatedLog> logs) {
  public LogCoverage {
    logs = List.copyOf(logs);
  }

  /** Returns the check for a program, or empty if the program declares no log. */
  public static Optional<LogCoverage> of(Placement placement) {
    return Optional.of(new LogCoverage(placement, ReplicatedLog.of(placement.program())))
        .filter(coverage -> !coverage.logs().isEmpty());
  }

  /** Returns the relations that the nodes must report. */
  List<String> relations() {
    return logs.stream()
        .flatMap(log ->
            Stream.concat(
                Stream.of(log.position()),
                log.starts().stream()
                    .filter(ReplicatedLog.Start::isTrimPoint)
                    .map(ReplicatedLog.Start::table)))
        .distinct()
        .toList();
  }

  /**
   * Asks the running nodes whether they can rebuild a node, and returns the gap if they cannot.
   *
   * @param running the state transfer ports of the nodes that are up, by physical name
   * @throws IOException if one of those nodes does not report
   */
  public Optional<String> objectionToLosing(PhysicalNode lost, Map<String, Endpoint> running)
      throws IOException {
    if (logs.stream().noneMatch(log -> log.component().equals(lost.component()))) {
      return Optional.empty();
    }
    ShardRange shards = placement.shardsOf(lost);
    SortedMap<String, ShardHost> others = DurableNodes.of(placement);
    others.keySet().retainAll(running.keySet());
    others
        .values()
        .removeIf(node -> node.logical().equals(lost.logical()) || !node.shards().overlaps(shards));
    try (ConsistentSnapshot copies =
        ConsistentSnapshot.copy(
            others,
            running,
            Optional.of(relations()),
            TransferContext.ofCommand(Scheduler.SYSTEM))) {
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
    return logs.stream()
        .flatMap(log -> objection(log, reports, unready, shards).stream())
        .findFirst();
  }

  private Optional<String> objection(
      ReplicatedLog log,
      Map<String, CopyReport> reports,
      Set<NodeValue> unready,
      ShardRange shards) {
    long[] position = new long[placement.shards()];
    long[] trimmed = new long[placement.shards()];
    Arrays.fill(position, log.initial() - 1);
    Arrays.fill(trimmed, log.initial());
    for (PhysicalNode node : placement.nodes()) {
      CopyReport report = reports.get(node.name());
      if (report == null) {
        continue;
      }
      for (CopyReport.Maximum maximum : report.maxima()) {
        int shard = maximum.shard();
        if (!placement.shardsOf(node).contains(shard)) {
          return Optional.of(node.name() + " has reported shard " + shard + " of another plan");
        }
        if (log.start(node.component(), maximum.relation())
            .filter(ReplicatedLog.Start::isTrimPoint)
            .isPresent()) {
          trimmed[shard] = Math.max(trimmed[shard], maximum.value());
        }
        if (node.component().equals(log.component())
            && maximum.relation().equals(log.position())
            && !unready.contains(node.logical())) {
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
