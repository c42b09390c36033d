package dev.dedalus.replicas;

import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.LocalWatermarks;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.query.DistinctRows;
import dev.dedalus.query.HighestRows;
import dev.dedalus.query.Query;
import dev.dedalus.query.QueryTable;
import dev.dedalus.query.TableSource;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.transfer.StoredState;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Reads the tables in the copies of a plan's nodes. A replicated table comes from the most advanced
 * replica of each shard.
 */
public final class StoredTables implements TableSource {
  /** A server with a row of this table lacks only expired rows. */
  private static final String EXPIRING = RaftSchema.EXPIRING.qualified();

  private static final String TIME = RaftSchema.TIME.qualified();

  private final Placement placement;
  private final StoredState state;
  private final long[] nowMillis;
  private final Map<Replica, Long> positions = new HashMap<>();
  private final Set<Replica> inTransfer = new HashSet<>();

  private record Replica(ReplicatedLog log, int shard, NodeValue node) {}

  /**
   * Finds the log positions of all replicas.
   *
   * @param nowMillis the time at which rows expire, unless a shard's own time is later
   */
  public StoredTables(Placement placement, StoredState state, long nowMillis) throws IOException {
    this.placement = placement;
    this.state = state;
    this.nowMillis = new long[placement.shards()];
    Arrays.fill(this.nowMillis, nowMillis);
    for (ReplicatedLog log : ReplicatedLog.of(placement.program())) {
      for (Map.Entry<String, ShardHost> host : hosts(log.component())) {
        state.read(host.getKey(), rows -> scan(log, host.getValue().logical(), rows));
      }
    }
  }

  private List<Map.Entry<String, ShardHost>> hosts(String component) {
    return state.nodes().entrySet().stream()
        .filter(one -> one.getValue().logical().component().equals(component))
        .toList();
  }

  private void scan(ReplicatedLog log, NodeValue node, SnapshotFile rows) throws IOException {
    while (rows.next()) {
      String table = rows.relation().name();
      if (table.equals(log.position())) {
        positions.merge(
            new Replica(log, rows.shard(), node),
            ((Value.IntValue) rows.row().get(0)).value(),
            Math::max);
      } else if (log.transfers().contains(table) && !table.equals(EXPIRING)) {
        inTransfer.add(new Replica(log, rows.shard(), node));
      } else if (table.equals(TIME) && ServiceContract.isService(placement.program())) {
        nowMillis[rows.shard()] =
            Math.max(nowMillis[rows.shard()], ((Value.IntValue) rows.row().get(0)).value());
      }
    }
  }

  private NodeValue mostAdvanced(ReplicatedLog log, int shard) throws IOException {
    return hosts(log.component()).stream()
        .filter(host -> host.getValue().shards().contains(shard))
        .map(host -> new Replica(log, shard, host.getValue().logical()))
        .filter(replica -> !inTransfer.contains(replica))
        .max(Comparator.comparingLong(replica -> positions.getOrDefault(replica, log.initial())))
        .map(Replica::node)
        .orElseThrow(() -> new IOException("no replica has a complete copy of shard " + shard));
  }

  @Override
  public void read(QueryTable table, Sink rows) throws IOException {
    Optional<Relation.Register> watermark =
        LocalWatermarks.find(placement, table.component(), table.stored());
    if (watermark.isPresent()) {
      HighestRows highest = new HighestRows(table, watermark.get(), Query.BYTES_MAX);
      readCopies(table, highest);
      highest.writeTo(rows);
    } else {
      readCopies(table, mayRepeat(table) ? new DistinctRows(rows, Query.BYTES_MAX) : rows);
    }
  }

  private void readCopies(QueryTable table, Sink sink) throws IOException {
    Map<Integer, NodeValue> chosen = new HashMap<>();
    for (int shard = 0; shard < placement.shards() && table.log().isPresent(); shard++) {
      chosen.put(shard, mostAdvanced(table.log().get(), shard));
    }

    for (Map.Entry<String, ShardHost> host : hosts(table.component())) {
      NodeValue node = host.getValue().logical();
      IntPredicate isChosen = shard -> chosen.getOrDefault(shard, node).equals(node);
      if (host.getValue().shards().shards().stream().mapToInt(Shard::index).anyMatch(isChosen)) {
        state.read(host.getKey(), file -> read(table, node, isChosen, file, sink));
      }
    }
  }

  private void read(
      QueryTable table, NodeValue node, IntPredicate shards, SnapshotFile file, Sink sink)
      throws IOException {
    OptionalInt key = shardKey(table);
    while (file.next()) {
      if (file.relation().name().equals(table.stored()) && shards.test(file.shard())) {
        Row stored = file.row();
        Row row = table.shown(node, stored);
        boolean isOwn =
            key.isEmpty()
                || new Shard(file.shard(), placement.shards()).owns(stored.get(key.getAsInt()));
        if (isOwn && !table.hasExpired(row, nowMillis[file.shard()])) {
          sink.add(row);
        }
      }
    }
  }

  private OptionalInt shardKey(QueryTable table) {
    return placement.program().sharding().tableKey(table.component(), table.stored());
  }

  /** Whether several shards, parts or partitions can have the same row. */
  private boolean mayRepeat(QueryTable table) {
    List<Part> parts = placement.partsOf(table.component());
    return parts.size() > 1
        || (placement.shards() > 1 ? shardKey(table).isEmpty() : parts.getFirst().partitions() > 1);
  }
}
