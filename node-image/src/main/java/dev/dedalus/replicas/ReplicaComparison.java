package dev.dedalus.replicas;

import dev.dedalus.admin.backup.DurableNodes;
import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.NodeUnavailableException;
import dev.dedalus.admin.transfer.ReplicaPositions;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotClient;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.placement.Placement;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Compares the data of running replicas at equal log positions.
 *
 * <p>It copies the replicas once, and then copies their changes until it has seen each replica at
 * the same position as another one. Under load, replicas trail the node that orders the commands.
 * Each further cut therefore pauses a candidate for that node first, and lets the others catch up.
 *
 * @param endpoints the state transfer port of each node with a WAL, by name
 */
public record ReplicaComparison(
    Placement placement, Map<String, Endpoint> endpoints, Scheduler scheduler) {
  /** The limit on the number of copies of each node. */
  public static final int CUTS_MAX = 100;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(70);

  /** The time to catch up grows by this much with each cut, and stays below an election timeout. */
  private static final long DRAIN_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long DRAIN_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

  /** One table of two replicas that were at the same position. */
  public record Pair(
      int shard, long position, String relation, TableDigest first, TableDigest second) {
    /** Whether the replicas have diverged in this table. */
    public boolean differs() {
      return first.rows() != second.rows() || first.hash() != second.hash();
    }
  }

  /**
   * The outcome of a comparison.
   *
   * @param gaps one sentence for each replica that could not be compared
   */
  public record Result(List<Pair> pairs, List<String> gaps) {
    public Result {
      pairs = List.copyOf(pairs);
      gaps = List.copyOf(gaps);
    }

    /** Returns the pairs that differ. */
    public List<Pair> differences() {
      return pairs.stream().filter(Pair::differs).toList();
    }
  }

  public ReplicaComparison {
    endpoints = Map.copyOf(endpoints);
  }

  /** Returns the logs that have several replicas and a state to compare. */
  public static List<ReplicatedLog> logs(CheckedProgram program) {
    return ReplicatedLog.of(program).stream()
        .filter(log -> !log.state().isEmpty() && program.component(log.component()).instances() > 1)
        .toList();
  }

  /**
   * Compares the replicas that are reachable.
   *
   * @param scratch a directory for the copies, which the caller deletes
   * @throws IOException if a node fails during the copy
   */
  public Result run(Path scratch) throws IOException {
    List<Pair> pairs = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    for (ReplicatedLog log : logs(placement.program())) {
      SortedMap<String, ShardHost> nodes = reachableNodes(log, gaps);
      List<NodeValue> replicas =
          nodes.values().stream()
              .map(ShardHost::logical)
              .filter(node -> node.component().equals(log.component()))
              .distinct()
              .toList();
      PositionMatches matches = new PositionMatches(log, replicas, placement.shards());
      StoredCuts cuts = new StoredCuts(placement, log, scratch);
      collect(log, nodes, matches, cuts);
      gaps.addAll(matches.gaps());
      pairs.addAll(cuts.compare(matches.all()));
    }
    return new Result(pairs, gaps);
  }

  /**
   * Returns the replicas and the other holders of their log, without logical nodes that are down.
   */
  private SortedMap<String, ShardHost> reachableNodes(ReplicatedLog log, List<String> gaps)
      throws IOException {
    SortedMap<String, ShardHost> nodes = new TreeMap<>();
    Set<NodeValue> down = new TreeSet<>();
    for (Map.Entry<String, ShardHost> node : DurableNodes.of(placement).entrySet()) {
      NodeValue logical = node.getValue().logical();
      boolean isReplica = logical.component().equals(log.component());
      if (!down.contains(logical)
          && (isReplica
              || log.starts().stream()
                  .anyMatch(start -> start.component().equals(logical.component())))) {
        try {
          SnapshotClient.ping(node.getKey(), Objects.requireNonNull(endpoints.get(node.getKey())));
          nodes.put(node.getKey(), node.getValue());
        } catch (NodeUnavailableException unavailable) {
          down.add(logical);
          if (isReplica) {
            gaps.add(String.valueOf(unavailable.getMessage()));
          }
        }
      }
    }
    nodes.values().removeIf(node -> down.contains(node.logical()));
    return nodes;
  }

  private void collect(
      ReplicatedLog log,
      SortedMap<String, ShardHost> nodes,
      PositionMatches matches,
      StoredCuts cuts)
      throws IOException {
    ReplicaPositions positions = new ReplicaPositions(List.of(log), nodes.values());
    try (ConsistentSnapshot copies =
        ConsistentSnapshot.copy(
            nodes, endpoints, Optional.empty(), TransferContext.ofCommand(scheduler))) {
      for (int cut = 0; cut < CUTS_MAX && !matches.gaps().isEmpty(); cut++) {
        if (cut > 0) {
          scheduler.sleep(PAUSE_NANOS);
          long drainNanos = Math.min(cut * DRAIN_STEP_NANOS, DRAIN_NANOS_MAX);
          copies.copyChanges(
              pausedFirst(log, nodes, cut)::contains, () -> scheduler.sleep(drainNanos));
        }
        cuts.add(positions.scanning(copies));
        matches.add(cut, positions);
      }
    }
  }

  /** Returns the nodes of other components, such as acceptors, or else each replica in turn. */
  private Set<String> pausedFirst(ReplicatedLog log, SortedMap<String, ShardHost> nodes, int cut) {
    SortedMap<String, ShardHost> first = new TreeMap<>(nodes);
    first.values().removeIf(node -> node.logical().component().equals(log.component()));
    if (first.isEmpty()) {
      int ordinal = (cut - 1) % placement.program().component(log.component()).instances();
      first.putAll(nodes);
      first.values().removeIf(node -> node.logical().ordinal() != ordinal);
    }
    return first.keySet();
  }
}
