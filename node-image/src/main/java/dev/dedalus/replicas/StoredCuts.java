package dev.dedalus.replicas;

import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.replicas.PositionMatches.Match;
import dev.dedalus.replicas.PositionMatches.Version;
import dev.dedalus.replication.CollectableRows;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Sha256;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The snapshots of some replicas and their later deltas, in files. Reading them takes memory only
 * for a hash of each row in the deltas.
 */
final class StoredCuts {
  private final Placement placement;
  private final ReplicatedLog log;
  private final Path directory;
  private final CollectableRows collectable;
  private final SortedMap<String, NodeValue> nodes = new TreeMap<>();
  private int cuts;

  private record Slot(Version version, String table) {}

  private interface Visitor {
    void row(Slot slot, Row row, long hash);
  }

  StoredCuts(Placement placement, ReplicatedLog log, Path directory) {
    this.placement = placement;
    this.log = log;
    this.directory = directory;
    this.collectable = new CollectableRows(placement.program(), log);
  }

  /** Stores the replicas' files of the next cut, and discards those of other nodes. */
  void add(SnapshotSource copies) throws IOException {
    for (Map.Entry<String, ShardHost> node : copies.nodes().entrySet()) {
      String name = node.getKey();
      var _ = copies.size(name);
      if (node.getValue().logical().component().equals(log.component())) {
        nodes.put(name, node.getValue().logical());
        try (OutputStream file = Files.newOutputStream(file(name, cuts))) {
          copies.write(name, file);
        }
      } else {
        copies.write(name, OutputStream.nullOutputStream());
      }
    }
    cuts++;
  }

  private Path file(String node, int cut) {
    return directory.resolve(node + "." + cut);
  }

  /** Returns the digests of every table of every match. */
  List<ReplicaComparison.Pair> compare(List<Match> matches) throws IOException {
    Map<Slot, TableDigest> digests =
        digests(
            matches.stream()
                .flatMap(match -> Stream.of(match.first(), match.second()))
                .distinct()
                .toList());
    List<ReplicaComparison.Pair> pairs = new ArrayList<>();
    for (Match match : matches) {
      for (String table : log.state()) {
        pairs.add(
            new ReplicaComparison.Pair(
                match.first().shard(),
                match.position(),
                DurableSchema.name(log.component(), table),
                digest(digests, new Slot(match.first(), table)),
                digest(digests, new Slot(match.second(), table))));
      }
    }
    return pairs;
  }

  private Map<Slot, TableDigest> digests(List<Version> versions) throws IOException {
    Map<Version, Map<String, Row>> registers = new HashMap<>();
    visit(
        versions,
        collectable::isRegister,
        (slot, row, _) ->
            registers.computeIfAbsent(slot.version(), _ -> new HashMap<>()).put(slot.table(), row));
    Map<Slot, TableDigest> digests = new HashMap<>();
    visit(
        versions,
        log.state()::contains,
        (slot, row, hash) -> {
          Shard shard = new Shard(slot.version().shard(), placement.shards());
          boolean isIgnored =
              shard.isForeign(placement.program(), log.component(), new Fact(slot.table(), row))
                  || collectable.contains(
                      slot.table(), row, registers.getOrDefault(slot.version(), Map.of()));
          TableDigest before = digest(digests, slot);
          digests.put(slot, isIgnored ? before.withIgnoredRow() : before.with(hash));
        });
    return digests;
  }

  private static TableDigest digest(Map<Slot, TableDigest> digests, Slot slot) {
    return digests.getOrDefault(slot, new TableDigest(slot.version().replica(), 0, 0, 0));
  }

  /** Visits each row that is present in a version. The newest file that mentions a row decides. */
  private void visit(List<Version> versions, Predicate<String> tables, Visitor visitor)
      throws IOException {
    for (Map.Entry<String, NodeValue> node : nodes.entrySet()) {
      Map<Slot, Set<Long>> decided = new HashMap<>();
      for (int cut = cuts - 1; cut >= 0; cut--) {
        Map<Integer, List<Version>> byShard = including(versions, node.getValue(), cut);
        try (SnapshotFile rows = SnapshotFile.open(file(node.getKey(), cut))) {
          while (rows.next()) {
            if (tables.test(rows.relation().name())) {
              for (Version version : byShard.getOrDefault(rows.shard(), List.of())) {
                Slot slot = new Slot(version, rows.relation().name());
                Set<Long> newer = decided.computeIfAbsent(slot, _ -> new HashSet<>());
                long hash = hash(rows.bytes());
                boolean isNewest = cut == 0 ? !newer.contains(hash) : newer.add(hash);
                if (isNewest && rows.comes()) {
                  visitor.row(slot, rows.row(), hash);
                }
              }
            }
          }
        }
      }
    }
  }

  /** Returns a replica's versions to which the file of a cut contributes, by shard. */
  private static Map<Integer, List<Version>> including(
      List<Version> versions, NodeValue replica, int cut) {
    return versions.stream()
        .filter(version -> version.replica().equals(replica) && version.cut() >= cut)
        .collect(Collectors.groupingBy(Version::shard));
  }

  private static long hash(WireInput row) {
    byte[] bytes = Arrays.copyOfRange(row.array(), row.position(), row.position() + row.left());
    return ByteBuffer.wrap(Sha256.of(bytes)).getLong();
  }
}
