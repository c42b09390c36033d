package dev.dedalus.admin.transfer;

import static dev.dedalus.plan.PaxosSchema.REPLICA;

import dev.dedalus.plan.PaxosResize;
import dev.dedalus.value.Value.NodeValue;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides from the source nodes' reports whether the copied state allows a {@link PaxosResize}.
 * docs/operate/scaling.md#change-the-number-of-replicas explains the conditions.
 */
final class ResizeGuard {
  private final PaxosResize resize;
  private final SortedMap<String, ShardHost> sources;
  private final List<NodeValue> targets;
  private final List<NodeValue> remainingReplicas;
  private final int shards;

  /** The maxima over all copies so far, because a delta reports only the rows that changed. */
  private final Map<Gauge, Long> maxima = new HashMap<>();

  /** For each shard, the highest position of any replica at the latest cut and the one before. */
  private long[] farthest;

  private long[] farthestBefore;
  private Optional<String> unready = Optional.of("no node has reported");

  private record Gauge(NodeValue node, int shard, String relation) {}

  /**
   * Creates the guard of one migration.
   *
   * @param oldNodes the old plan's nodes with a WAL, by physical name
   * @param targets the logical nodes of the new plan that have a WAL
   */
  ResizeGuard(
      PaxosResize resize, SortedMap<String, ShardHost> oldNodes, Collection<NodeValue> targets) {
    this.resize = resize;
    this.targets = List.copyOf(targets);
    this.sources = new TreeMap<>(oldNodes);
    sources.values().removeIf(node -> !resize.retainsRowsOf(node.logical().component()));
    this.remainingReplicas =
        targets.stream().filter(node -> node.component().equals(REPLICA)).distinct().toList();
    this.shards = sources.values().stream().mapToInt(node -> node.shards().count()).max().orElse(1);
    this.farthest = new long[shards];
    this.farthestBefore = farthest;
  }

  /** Returns the nodes to copy. They include removed replicas, whose positions matter. */
  SortedMap<String, ShardHost> sources() {
    return sources;
  }

  /** Returns the sources whose rows go to new nodes. */
  SortedMap<String, ShardHost> remainingSources() {
    SortedMap<String, ShardHost> remaining = new TreeMap<>(sources);
    remaining.values().removeIf(node -> !targets.contains(node.logical()));
    return remaining;
  }

  /** Returns the relations that the sources must report. */
  List<String> relations() {
    return resize.shrinks() ? List.of(resize.paxos().position(), resize.paxos().log()) : List.of();
  }

  /** Takes the reports of the next cut, by physical name. */
  void add(Map<String, CopyReport> reports) {
    unready = Optional.empty();
    sources.forEach((name, node) -> {
      CopyReport report =
          reports.getOrDefault(name, new CopyReport(Optional.of("has not reported"), List.of()));
      unready = unready.or(() -> report.unready().map(why -> name + " " + why));
      for (CopyReport.Maximum maximum : report.maxima()) {
        maxima.merge(
            new Gauge(node.logical(), maximum.shard(), maximum.relation()),
            maximum.value(),
            Math::max);
      }
    });
    farthestBefore = farthest;
    farthest = new long[shards];
    for (ShardHost node : sources.values()) {
      for (int shard = 0; shard < shards && node.logical().component().equals(REPLICA); shard++) {
        farthest[shard] = Math.max(farthest[shard], position(node.logical(), shard));
      }
    }
  }

  /**
   * Returns why a cutover would take long, or empty if the remaining replicas keep up. This does
   * not affect safety.
   */
  Optional<String> lag() {
    return firstObstacle((replica, shard) -> behind(replica, shard, farthestBefore[shard]));
  }

  /** Returns why the new nodes must not start from the latest cut, or empty if they may. */
  Optional<String> obstacle() {
    return firstObstacle((replica, shard) ->
        behind(replica, shard, Math.max(1, farthest[shard])).or(() -> unexecuted(replica, shard)));
  }

  private interface Check {
    Optional<String> of(NodeValue replica, int shard);
  }

  private Optional<String> firstObstacle(Check check) {
    Optional<String> obstacle = unready;
    for (NodeValue replica : resize.shrinks() ? remainingReplicas : List.<NodeValue>of()) {
      for (int shard = 0; shard < shards && obstacle.isEmpty(); shard++) {
        obstacle = check.of(replica, shard);
      }
    }
    return obstacle;
  }

  private Optional<String> behind(NodeValue replica, int shard, long wanted) {
    long position = position(replica, shard);
    return position >= wanted
        ? Optional.empty()
        : Optional.of(
            "%s is at slot %d, and another replica has reached slot %d"
                .formatted(name(replica, shard), position, wanted));
  }

  private Optional<String> unexecuted(NodeValue replica, int shard) {
    long last = maxima.getOrDefault(new Gauge(replica, shard, resize.paxos().log()), 0L);
    return last < position(replica, shard)
        ? Optional.empty()
        : Optional.of(
            "%s has not executed the decided slot %d".formatted(name(replica, shard), last));
  }

  private long position(NodeValue replica, int shard) {
    return maxima.getOrDefault(new Gauge(replica, shard, resize.paxos().position()), 0L);
  }

  private String name(NodeValue replica, int shard) {
    return shards == 1 ? replica.toString() : "shard " + shard + " of " + replica;
  }
}
