package dev.dedalus.admin.transfer;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The log positions in the copies of some nodes, and whether other rules may continue from these
 * copies. docs/operate/replicas.md gives the safety argument.
 *
 * <p>The positions come from the copied rows themselves, so nodes of any release can be the source.
 */
public final class ReplicaPositions {
  static final String RAFT_TAIL = RaftSchema.TAIL.qualified();
  private static final String RAFT_POSITION = RaftSchema.LAST_APPLIED.qualified();
  private static final String RAFT_REFUSED = RaftSchema.REFUSED.qualified();

  private final List<ReplicatedLog> logs;
  private final SortedSet<NodeValue> nodes = new TreeSet<>();
  private final int shards;
  private boolean admitsEmptyServers;

  /** The present rows of positions and transfers, and the rows at the beginning of a log. */
  private final Map<Source, Set<Entry>> rows = new HashMap<>();

  private final Map<Group, Long> farthestBefore = new HashMap<>();

  private record Group(ReplicatedLog log, int shard) {}

  private record Source(Group group, NodeValue node, String table) {}

  /** A row of one physical node, identified by its first column and a hash of its bytes. */
  private record Entry(String process, long value, long hash) {}

  /** Starts without rows, for the copies of these nodes. */
  public ReplicaPositions(List<ReplicatedLog> logs, Collection<ShardHost> copied) {
    this.logs = List.copyOf(logs);
    copied.forEach(host -> nodes.add(host.logical()));
    this.shards = copied.stream().mapToInt(host -> host.shards().count()).max().orElse(1);
  }

  /**
   * Lets a minority of Raft servers be empty while a command blocks all others, because they cannot
   * join until the program is corrected. Each new server must start from its own predecessor.
   */
  void admitEmptyServers() {
    admitsEmptyServers = true;
  }

  private boolean mayBeEmpty(ReplicatedLog log, NodeValue node) {
    return admitsEmptyServers
        && log.position().equals(RAFT_POSITION)
        && log.component().equals(node.component());
  }

  /** Reads stored snapshots, and returns why other rules must not continue from them. */
  public static Optional<String> obstacleIn(SnapshotSource copies, List<ReplicatedLog> logs)
      throws IOException {
    if (logs.isEmpty()) {
      return Optional.empty();
    }
    for (NodeValue omitted : copies.omitted()) {
      if (logs.stream().anyMatch(log -> log.component().equals(omitted.component()))) {
        return Optional.of("the omitted " + omitted + " may have been ahead of the other replicas");
      }
    }
    ReplicaPositions positions = new ReplicaPositions(logs, copies.nodes().values());
    SnapshotSource scanned = positions.scanning(copies);
    for (String node : copies.nodes().keySet()) {
      scanned.write(node, OutputStream.nullOutputStream());
    }
    return positions.obstacle();
  }

  /**
   * Begins the next cut. Returns its snapshots or deltas, which are read while they are written.
   */
  public SnapshotSource scanning(SnapshotSource copies) {
    beginCut();
    return logs.isEmpty() ? copies : new Scanned(copies, this);
  }

  /** Begins the next cut, whose rows the caller passes to {@link #add}. */
  void beginCut() {
    groups().forEach(group -> farthestBefore.put(group, farthest(group)));
  }

  private record Scanned(SnapshotSource copies, ReplicaPositions positions)
      implements SnapshotSource {
    @Override
    public SortedMap<String, ShardHost> nodes() {
      return copies.nodes();
    }

    @Override
    public long size(String node) throws IOException {
      return copies.size(node);
    }

    @Override
    public void write(String node, OutputStream to) throws IOException {
      NodeValue logical = Objects.requireNonNull(nodes().get(node), node).logical();
      SnapshotScanner scanner =
          positions.watch(logical).scanner(node, row -> positions.add(node, logical, row), to);
      copies.write(node, scanner);
      scanner.requireEnd();
    }
  }

  /** Returns the rows of a logical node that matter. */
  RowWatch watch(NodeValue node) {
    RowWatch watch = new RowWatch();
    for (ReplicatedLog log : logs) {
      if (mayBeEmpty(log, node)) {
        watch.add(RAFT_TAIL, 0);
        watch.add(RAFT_REFUSED, Long.MAX_VALUE);
      }
      if (node.component().equals(log.component())) {
        watch.add(log.position(), Long.MAX_VALUE);
        log.transfers().forEach(table -> watch.add(table, Long.MAX_VALUE));
      }
      log.starts().stream()
          .filter(start -> start.component().equals(node.component()))
          .forEach(start -> watch.add(start.table(), log.initial()));
    }
    return watch;
  }

  /** Takes a row of a physical node. Several threads may call this method at once. */
  synchronized void add(String process, NodeValue node, WatchedRow row) {
    for (ReplicatedLog log : logs) {
      if (matters(log, node.component(), row.table(), row.value())
          || (mayBeEmpty(log, node) && Set.of(RAFT_TAIL, RAFT_REFUSED).contains(row.table()))) {
        Set<Entry> present =
            rows.computeIfAbsent(
                new Source(new Group(log, row.shard()), node, row.table()), _ -> new HashSet<>());
        Entry entry = new Entry(process, row.value(), row.hash());
        var _ = row.isPresent() ? present.add(entry) : present.remove(entry);
      }
    }
  }

  private static boolean matters(ReplicatedLog log, String component, String table, long value) {
    return (component.equals(log.component())
            && (table.equals(log.position()) || log.transfers().contains(table)))
        || (value <= log.initial() && log.start(component, table).isPresent());
  }

  /** Returns the position of a replica's state, or empty while it receives a state transfer. */
  public OptionalLong position(ReplicatedLog log, int shard, NodeValue replica) {
    Group group = new Group(log, shard);
    return log.transfers().stream()
            .anyMatch(table -> values(group, replica, table).findAny().isPresent())
        ? OptionalLong.empty()
        : OptionalLong.of(values(group, replica, log.position()).max().orElse(log.initial()));
  }

  /** Returns why other rules must not continue from the latest cut, or empty if they may. */
  Optional<String> obstacle() {
    return groups().flatMap(group -> obstacles(group, farthest(group))).findFirst();
  }

  /** Returns why a cutover would take long, or empty if the replicas keep up with each other. */
  Optional<String> lag() {
    return groups()
        .flatMap(group -> obstacles(group, farthestBefore.getOrDefault(group, Long.MIN_VALUE)))
        .findFirst();
  }

  private Stream<String> obstacles(Group group, long wanted) {
    List<NodeValue> empty = unableToJoin(group);
    return Stream.concat(
        nodesOf(group.log().component())
            .filter(replica -> !empty.contains(replica))
            .flatMap(replica -> behind(group, replica, wanted).stream()),
        wanted > group.log().initial() ? untrimmed(group, empty) : Stream.empty());
  }

  /**
   * Returns the servers without a log, if they are a minority and all others refuse the next entry.
   */
  private List<NodeValue> unableToJoin(Group group) {
    List<NodeValue> all = nodesOf(group.log().component()).toList();
    List<NodeValue> empty =
        all.stream()
            .filter(node -> values(group, node, RAFT_TAIL).anyMatch(at -> at == 0))
            .toList();
    long next = farthest(group) + 1;
    boolean isBlocked =
        all.stream()
            .allMatch(node ->
                empty.contains(node)
                    || values(group, node, RAFT_REFUSED).anyMatch(at -> at == next));
    return isBlocked && 2 * empty.size() < all.size() ? empty : List.of();
  }

  private Optional<String> behind(Group group, NodeValue replica, long wanted) {
    OptionalLong position = position(group.log(), group.shard(), replica);
    if (position.isEmpty()) {
      return Optional.of(name(group, replica) + " is receiving a state transfer");
    }
    return position.getAsLong() >= wanted
        ? Optional.empty()
        : Optional.of(
            "%s is at log position %d, and another replica has reached %d"
                .formatted(name(group, replica), position.getAsLong(), wanted));
  }

  private Stream<String> untrimmed(Group group, List<NodeValue> empty) {
    return group.log().starts().stream()
        .flatMap(start ->
            nodesOf(start.component())
                .filter(node -> !empty.contains(node))
                .filter(node ->
                    values(group, node, start.table())
                        .anyMatch(value -> value <= group.log().initial())))
        .map(node ->
            name(group, node)
                + " still has the beginning of the log, which a blank replica would apply again");
  }

  private long farthest(Group group) {
    return nodesOf(group.log().component())
        .flatMapToLong(replica -> values(group, replica, group.log().position()))
        .max()
        .orElse(group.log().initial());
  }

  private LongStream values(Group group, NodeValue node, String table) {
    return rows.getOrDefault(new Source(group, node, table), Set.of()).stream()
        .mapToLong(Entry::value);
  }

  private Stream<Group> groups() {
    return logs.stream()
        .flatMap(log -> IntStream.range(0, shards).mapToObj(shard -> new Group(log, shard)));
  }

  private Stream<NodeValue> nodesOf(String component) {
    return nodes.stream().filter(node -> node.component().equals(component));
  }

  private String name(Group group, NodeValue node) {
    return shards == 1 ? node.toString() : "shard " + group.shard() + " of " + node;
  }
}
