package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Plan;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.DeltaReceiver;
import dev.dedalus.transfer.RestoreReceiver;
import dev.dedalus.transfer.RowAssignment;
import dev.dedalus.transfer.SnapshotServer;
import dev.dedalus.wal.DurableRowSink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes get the rows of others that go on, and then have exactly what these have last. */
@Timeout(600)
class PreCopyTransferIT {
  private static final String ID = "a0b1c2d3e4f5";
  private static final int CLIENTS = 8;
  private static final int REQUESTS = 60;
  private static final int DELTAS = 3;

  @TempDir private Path temporary = Path.of("");

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

  /** A logical node becomes several, and several one. Who leads at first ends without a word. */
  @Test
  void nodesHaveWhatOthersHadLast() throws Exception {
    Plan written = LibraryPlans.written("twopc");
    Plan planned = BackupIT.TWOPC_16_PODS;
    assertTrue(Backup.nodes(planned).size() > Backup.nodes(written).size());
    move(written, planned, temporary.resolve("more"));
    move(planned, written, temporary.resolve("fewer"));
  }

  private void move(Plan from, Plan to, Path folder) throws Exception {
    MemoryNetwork network = MemoryNetwork.logged(from.placement(), 1);
    MemoryClients clients = new MemoryClients(from.placement(), network, CLIENTS);
    clients.await(REQUESTS);
    List<SnapshotServer> servers = new ArrayList<>();
    SortedMap<String, InetSocketAddress> copies = new TreeMap<>();
    for (Map.Entry<String, MemoryWal> log : network.logs().entrySet()) {
      SnapshotServer server = SnapshotServer.start(0, Optional.of(log.getValue()));
      servers.add(server);
      copies.put(log.getKey(), address(server.port().orElseThrow()));
    }
    SortedMap<String, InetSocketAddress> waiting = new TreeMap<>();
    List<Future<Integer>> ready = new ArrayList<>();
    for (PhysicalNode node : Backup.nodes(to)) {
      Path log = folder.resolve(node.name());
      RowAssignment assignment = new RowAssignment(to.placement(), node, to.nodesHash());
      RestoreReceiver receiver = RestoreReceiver.open(0, log, assignment, ID);
      waiting.put(node.name(), address(receiver.port()));
      ready.add(threads.submit(() -> run(receiver, to, node, log)));
    }
    try (PreCopyTransfer gone =
            new PreCopyTransfer(
                new RestoreCoordinator(ID, names(to), Endpoint.at(waiting), Conversion.NONE),
                Optional.empty(),
                List.of());
        PreCopyTransfer early =
            new PreCopyTransfer(
                new RestoreCoordinator(ID, names(to), Endpoint.at(waiting), Conversion.NONE),
                Optional.empty(),
                List.of())) {
      gone.begin(names(from), Endpoint.at(copies));
      clients.await(REQUESTS);
      early.begin(names(from), Endpoint.at(copies));
      for (int pass = 0; pass < DELTAS; pass++) {
        clients.await(REQUESTS);
        early.transferDelta();
        assertTrue(ready.stream().noneMatch(Future::isDone));
      }
      early.release();
    }
    for (Future<Integer> one : ready) {
      assertEquals(2, one.get());
    }
    servers.forEach(SnapshotServer::close);
    Path file = temporary.resolve("copy-" + folder.getFileName());
    BackupIT.copy(from, network, file);
    Path same = temporary.resolve("same-" + folder.getFileName());
    BackupIT.restore(file, from, same);
    assertEquals(BackupIT.logical(from, same), BackupIT.logical(to, folder));
  }

  /**
   * A node from its start to its first step, which it does not run; begins anew when another leads.
   *
   * @return how often it has begun
   */
  private static int run(RestoreReceiver first, Plan plan, PhysicalNode node, Path folder)
      throws IOException {
    int port = first.port();
    RestoreReceiver receiver = first;
    for (int begun = 1; ; begun++) {
      try (RestoreReceiver waits = receiver) {
        DeltaReceiver deltas = waits.await().orElseThrow();
        follow(deltas, NodeWal.open(folder, plan.placement(), node, plan.nodesHash(), line -> {}));
        return begun;
      } catch (IOException another) {
        assertEquals(
            "another coordinator has taken over the migration; the node must restart",
            another.getMessage());
      }
      receiver =
          RestoreReceiver.open(
              port, folder, new RowAssignment(plan.placement(), node, plan.nodesHash()), ID);
    }
  }

  private static void follow(DeltaReceiver deltas, NodeWal log) throws IOException {
    try {
      log.follow(deltas);
      assertTrue(log.begin(System.currentTimeMillis()) > 0);
      Batches batches = new Batches();
      log.restore(batches);
      assertEquals(0, batches.openRows, "rows whose propagation is left to the first step");
      assertTrue(batches.ended > DELTAS, "the bulk copy and each delta end a batch");
    } finally {
      log.close();
    }
  }

  /** Counts the batches in which an engine would get its rows. */
  private static final class Batches implements DurableRowSink {
    private int openRows;
    private int ended;

    @Override
    public void row(int relation, boolean comes, WireInput row) {
      openRows++;
    }

    @Override
    public void endBatch() {
      openRows = 0;
      ended++;
    }
  }

  private static InetSocketAddress address(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static SortedMap<String, ShardHost> names(Plan plan) {
    return Backup.hosts(plan.placement());
  }
}
