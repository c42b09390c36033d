package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.node.NodeSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.SimulatedDisk;
import dev.dedalus.wal.WriteAheadLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The WALs of two replicas with two shards, in which a test writes rows directly. */
final class StoredReplicas implements AutoCloseable {
  private static final String PROGRAM =
      """
      program store;
      request put(id: int, key: int, value: string) sharded by key to any replica;
      component replica[2] {
        log position at; log start log; log transfer loading; log state data;
        table at(index: int) init (1) keep max(index);
        table log(index: int, entry: string);
        table loading();
        table data(key: int, value: string) sharded by key;
        table answers(id: int);
        data(k, v) :- put(_, _, k, v).
        forget data(_, "") :- put(_, _, _, _).
      }
      """;

  final Placement placement = ShardedStore.placement(PROGRAM, 2, 2);
  final Map<String, Endpoint> endpoints = new TreeMap<>();
  private final Map<PhysicalNode, Wal> wals = new HashMap<>();
  private final List<SnapshotServer> servers = new ArrayList<>();

  private record Wal(WalSchema schema, WriteAheadLog log) implements PausableNode {
    @Override
    public CompletableFuture<Copy> pause(Extent extent) {
      try {
        return CompletableFuture.completedFuture(
            new Copy(extent == Extent.ALL ? log.copy() : log.changes()));
      } catch (IOException failed) {
        return CompletableFuture.failedFuture(failed);
      }
    }

    @Override
    public void resume() {}

    @Override
    public void endCopies() {}
  }

  /** Starts with both replicas at position 5 in both shards. */
  StoredReplicas() throws IOException {
    for (PhysicalNode node : placement.nodes()) {
      WalSchema schema = WalSchema.of(placement, node, "");
      Wal wal = new Wal(schema, SourceNodes.open(new SimulatedDisk(512, 0), schema));
      wals.put(node, wal);
      servers.add(SnapshotServer.start(0, Optional.of(wal)));
      endpoints.put(
          node.name(),
          Endpoint.at(
              new InetSocketAddress(
                  InetAddress.getLoopbackAddress(), servers.getLast().port().orElseThrow())));
      write(node, true, "at", Value.of(5));
    }
  }

  PausableNode node(String name) {
    return Objects.requireNonNull(wals.get(NodeSettings.find(placement, name).orElseThrow()));
  }

  /** Inserts a row into shard 1 of a replica. */
  void insert(int replica, String table, Value... row) {
    write(new PhysicalNode("replica", "replica", replica, 1), true, table, row);
  }

  /** Deletes a row from shard 1 of a replica. */
  void delete(int replica, String table, Value... row) {
    write(new PhysicalNode("replica", "replica", replica, 1), false, table, row);
  }

  /** Moves shard 1 of a replica from position 5 to another one. */
  void move(int replica, long position) {
    delete(replica, "at", Value.of(5));
    insert(replica, "at", Value.of(position));
  }

  private void write(PhysicalNode node, boolean isPresent, String table, Value... row) {
    Wal wal = Objects.requireNonNull(wals.get(node));
    List<LoggedRelation> relations = wal.schema().relations();
    int index = relations.stream().map(one -> one.relation().name()).toList().indexOf(table);
    ChangeBuffer changes = new ChangeBuffer();
    changes.add(index, isPresent, relations.get(index).rows().bytes(Row.of(row)));
    try {
      wal.log().write(changes, 1);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() {
    servers.forEach(SnapshotServer::close);
  }
}
