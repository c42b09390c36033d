package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Plan;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.storage.StorageEnvironment;
import dev.dedalus.storage.StorageRole;
import dev.dedalus.syntax.Parser;
import dev.dedalus.transfer.OfflineRestore;
import dev.dedalus.transfer.SnapshotServer;
import dev.dedalus.transfer.StoppedNodeState;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.UnreadableWalException;
import dev.dedalus.wal.WalSummary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration or a backup never passes incomplete state on as if it were intact. */
class IncompleteSourceIT {
  private static final String SEAT =
      """
      program seat;
      request take(id: int);
      component shelf {
        recovers from peers;
        table free(n: int) init (7) until taken(n);
        taken(n) :- take(_, _), free(n).
      }
      """;

  private final Plan plan =
      LibraryPlans.written(
          Checker.check(Parser.parse("seat.ded", SEAT).program().orElseThrow(), Map.of())
              .program()
              .orElseThrow());
  private final PhysicalNode node = plan.placement().nodes().getFirst();

  @TempDir private Path before = Path.of("");
  @TempDir private Path after = Path.of("");

  private record Environment(boolean hasStarted, boolean isRestored) implements StorageEnvironment {
    @Override
    public void awaitAcceptance(StorageStatus lost) {
      throw new AssertionError(lost.message());
    }
  }

  private NodeWal start(boolean hasStarted) throws IOException {
    NodeStorage storage =
        new NodeStorage(
            DirectoryDisk.take(before.resolve(node.name())),
            StorageRole.of(plan.placement(), node, 1),
            new SplittableRandom(1),
            line -> {});
    NodeWal wal =
        NodeWal.open(
            storage,
            new Environment(hasStarted, false),
            plan.placement(),
            node,
            plan.nodesHash(),
            line -> {});
    var _ = wal.begin(0);
    return wal;
  }

  private String migrateOffline() throws IOException {
    new OfflineRestore(
            new StoppedNodeState(plan, before), plan.placement(), "next", Conversion.NONE)
        .write(after);
    return WalSummary.read(after.resolve(node.name()), line -> {}).rows().toString();
  }

  @Test
  void aNodeThatWasStoppedBeforeItsFirstWriteKeepsItsInitRows() throws IOException {
    Files.createDirectory(before.resolve(node.name()));
    assertEquals("{free=[(7)]}", migrateOffline());
  }

  @Test
  void anOfflineMigrationRefusesAWalThatHasLostBlocks() throws IOException {
    start(false).close();
    Path segment = before.resolve(node.name()).resolve("log-000000000001");
    byte[] older = Files.readAllBytes(segment);
    start(true).close();
    start(true).close();
    Files.write(segment, older);

    assertEquals(
        UnreadableWalException.Reason.TRUNCATED,
        assertThrows(UnreadableWalException.class, this::migrateOffline).reason());
  }

  @Test
  void aRecoveringNodeRefusesToBeCopied() throws IOException {
    NodeWal blank = start(true);
    try (SnapshotServer server = SnapshotServer.start(0, Optional.of(blank))) {
      Endpoint port =
          Endpoint.at(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port().orElseThrow()));
      var nodes = new TreeMap<>(Map.of(node.name(), ShardHost.unsharded(node.logical())));
      IOException refused =
          assertThrows(
              IOException.class,
              () -> ConsistentSnapshot.copy(nodes, Map.of(node.name(), port)).close());
      assertEquals(
          node.name() + " cannot be copied: it has lost its disk, and has not recovered its data",
          refused.getMessage());
    } finally {
      blank.close();
    }
  }
}
