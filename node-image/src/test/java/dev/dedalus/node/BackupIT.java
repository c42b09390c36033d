package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Plan;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.BackupFile;
import dev.dedalus.transfer.OfflineRestore;
import dev.dedalus.transfer.RestoreDirectory;
import dev.dedalus.transfer.RestoreReceiver;
import dev.dedalus.transfer.RowAssignment;
import dev.dedalus.transfer.SnapshotServer;
import dev.dedalus.value.Row;
import dev.dedalus.wal.WalSummary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What was copied while clients were answered, other plans of the same program go on with. */
class BackupIT {
  /** Planned once, because the search is slow and several tests use this plan. */
  static final Plan TWOPC_16_PODS = LibraryPlans.planned("twopc", 16);

  private static final int CLIENTS = 8;
  private static final int REQUESTS = 60;
  private static final Path VERSIONS = Path.of("src/test/resources/dev/dedalus/transfer");

  @TempDir private Path temporary = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"kv", "twopc", "chain"})
  void otherPlansGoOn(String name) throws Exception {
    Plan before = LibraryPlans.written(name);
    MemoryNetwork network = MemoryNetwork.logged(before.placement(), 1);
    MemoryClients clients = new MemoryClients(before.placement(), network, CLIENTS);
    int copies = 0;
    for (Plan next :
        List.of(
            LibraryPlans.planned(name, 9),
            name.equals("twopc") ? TWOPC_16_PODS : LibraryPlans.planned(name, 16),
            LibraryPlans.written(name))) {
      clients.await(REQUESTS);
      Path file = temporary.resolve("copy-" + copies++);
      copy(before, network, file);
      Path same = temporary.resolve("same-" + copies);
      restore(file, before, same);
      for (String node : network.logs().keySet()) {
        requireAll(rows(file, node), WalSummary.read(same.resolve(node), line -> {}).rows());
      }
      Path nodes = temporary.resolve("nodes-" + copies);
      restore(file, next, nodes);
      assertEquals(logical(before, same), logical(next, nodes));
      before = next;
      network = MemoryNetwork.goingOn(next.placement(), nodes);
      clients = clients.of(next.placement(), network);
    }
    clients.await(REQUESTS);
  }

  /** Nodes of another plan wait, and go on once all have their rows, also if interrupted. */
  @Test
  void nodesThatWaitGoOnTogether() throws Exception {
    Plan before = LibraryPlans.written("twopc");
    MemoryNetwork network = MemoryNetwork.logged(before.placement(), 1);
    new MemoryClients(before.placement(), network, CLIENTS).await(REQUESTS);
    Path file = temporary.resolve("copy");
    copy(before, network, file);
    Plan next = TWOPC_16_PODS;
    ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    try (BackupFile backup = BackupFile.open(file)) {
      SortedMap<String, ShardHost> nodes = new TreeMap<>();
      Map<String, InetSocketAddress> addresses = new TreeMap<>();
      List<Future<?>> waiting = new ArrayList<>();
      for (PhysicalNode node : Backup.nodes(next)) {
        Path folder = temporary.resolve(node.name());
        Files.createDirectories(folder.resolve("lost+found"));
        Files.createDirectories(folder.resolve(".snapshot/hourly"));
        Files.createDirectories(folder.resolve("new-volume.d/stray"));
        Files.writeString(folder.resolve("README"), "from the provisioner");
        assertTrue(RestoreReceiver.isAwaited(RestoreDirectory.at(folder), false));
        assertFalse(
            RestoreReceiver.isAwaited(RestoreDirectory.at(folder), true),
            "a node that has lost its disk");
        RowAssignment assignment = new RowAssignment(next.placement(), node, next.nodesHash());
        RestoreReceiver receiver =
            RestoreReceiver.open(0, folder, assignment, backup.contents().id());
        nodes.put(node.name(), ShardHost.of(next.placement(), node));
        addresses.put(
            node.name(), new InetSocketAddress(InetAddress.getLoopbackAddress(), receiver.port()));
        waiting.add(
            threads.submit(() -> {
              try (receiver) {
                receiver.await();
              }
              return null;
            }));
      }
      assertTrue(nodes.size() > backup.nodes().size());
      RecordInMemory record = new RecordInMemory();
      record.refuses = true;
      RestoreCoordinator coordinator =
          new RestoreCoordinator(
              backup.contents().id(), nodes, Endpoint.at(addresses), Conversion.NONE);
      assertThrows(IOException.class, () -> coordinator.run(backup, record));
      assertTrue(waiting.stream().noneMatch(Future::isDone));
      record.refuses = false;
      assertEquals(waiting.size(), coordinator.run(backup, record));
      for (Future<?> one : waiting) {
        one.get();
      }
    }
    Path same = temporary.resolve("same");
    restore(file, before, same);
    assertEquals(logical(before, same), logical(next, temporary));
    for (PhysicalNode node : Backup.nodes(next)) {
      assertFalse(
          RestoreReceiver.isAwaited(RestoreDirectory.at(temporary.resolve(node.name())), false));
      assertTrue(Files.exists(temporary.resolve(node.name()).resolve("README")));
    }
  }

  private static final class RecordInMemory implements RestoreCoordinator.Completion {
    private boolean refuses;
    private boolean isComplete;

    @Override
    public boolean isComplete() {
      return isComplete;
    }

    @Override
    public void complete() throws IOException {
      if (refuses) {
        throw new IOException("not now");
      }
      isComplete = true;
    }
  }

  /** Backups of each version of the format are files here; {@code -Daccept=true} writes today's. */
  @ParameterizedTest
  @ValueSource(ints = 1)
  void backupsOfEveryFormatAreRead(int format) throws Exception {
    Path file = VERSIONS.resolve("kv-" + format + ".backup");
    if (Boolean.getBoolean("accept") && format == BackupManifest.FORMAT) {
      Plan plan = LibraryPlans.written("kv");
      MemoryNetwork network = MemoryNetwork.logged(plan.placement(), 1);
      new MemoryClients(plan.placement(), network, CLIENTS).await(CLIENTS);
      copy(plan, network, file);
    }
    Plan plan = LibraryPlans.planned("kv", 12);
    Path nodes = temporary.resolve("nodes");
    try (BackupFile backup = BackupFile.open(file)) {
      Conversion conversion = backup.archive().conversionTo(plan.program(), List.of());
      new OfflineRestore(backup, plan.placement(), "", conversion).write(nodes);
    }
    SortedMap<String, NavigableSet<Row>> rows = logical(plan, nodes);
    assertTrue(rows.getOrDefault("replica[0] data", new TreeSet<>()).size() >= CLIENTS);
    MemoryNetwork.goingOn(plan.placement(), nodes).round();
  }

  static void copy(Plan plan, MemoryNetwork network, Path file) throws IOException {
    Map<String, InetSocketAddress> addresses = new TreeMap<>();
    List<SnapshotServer> servers = new ArrayList<>();
    try {
      for (Map.Entry<String, MemoryWal> log : network.logs().entrySet()) {
        SnapshotServer server = SnapshotServer.start(0, Optional.of(log.getValue()));
        servers.add(server);
        addresses.put(
            log.getKey(),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port().orElseThrow()));
      }
      BackupWriter.Taken taken =
          new BackupWriter("test", plan, Endpoint.at(addresses))
              .take(BackupWriter.Coverage.AVAILABLE_NODES, Backup.to(file));
      assertEquals(addresses.keySet(), taken.contents().nodes().keySet());
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    } finally {
      servers.forEach(SnapshotServer::close);
    }
  }

  static void restore(Path file, Plan plan, Path nodes) throws IOException {
    try (BackupFile backup = BackupFile.open(file)) {
      new OfflineRestore(backup, plan.placement(), "", Conversion.NONE).write(nodes);
    }
  }

  private static Map<String, ? extends NavigableSet<Row>> rows(Path file, String node)
      throws IOException {
    try (BackupFile backup = BackupFile.open(file)) {
      return backup.log(node).rows();
    }
  }

  private static void add(
      SortedMap<String, NavigableSet<Row>> to, String relation, Iterable<Row> rows) {
    NavigableSet<Row> known = to.computeIfAbsent(relation, first -> new TreeSet<>());
    rows.forEach(known::add);
  }

  /** Each node has all that it had: a row is where the engine has put it, or there as well. */
  private static void requireAll(
      Map<String, ? extends NavigableSet<Row>> before,
      Map<String, ? extends NavigableSet<Row>> after) {
    before.forEach((relation, rows) -> {
      NavigableSet<Row> now = after.get(relation);
      assertTrue(now != null && now.containsAll(rows), relation + rows + " is now " + now);
    });
  }

  /** What each logical node has, whichever of its parts. */
  static SortedMap<String, NavigableSet<Row>> logical(Plan plan, Path nodes) throws IOException {
    SortedMap<String, NavigableSet<Row>> all = new TreeMap<>();
    for (PhysicalNode node : Backup.nodes(plan)) {
      WalSummary log = WalSummary.read(nodes.resolve(node.name()), line -> {});
      log.rows()
          .forEach((relation, rows) -> {
            if (!rows.isEmpty()) {
              add(all, node.logical() + " " + relation, rows);
            }
          });
    }
    return all;
  }
}
