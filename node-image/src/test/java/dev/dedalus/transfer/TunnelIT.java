package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Conversion;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups and migrations through an {@link ImpatientTunnel}, while one end stalls. */
@Timeout(300)
class TunnelIT {
  private static final Duration UNREAD_MAX = Duration.ofSeconds(1);

  /** More than the kernel buffers for a loopback connection. */
  private static final int BYTES = 8_000_000;

  private final LoopbackNodes nodes = new LoopbackNodes();

  @TempDir private Path scratch = Path.of("");
  @TempDir private Path directory = Path.of("");

  @AfterEach
  void stop() throws IOException {
    nodes.close();
  }

  @Test
  void aBackupOutlastsAStalledDestination() throws IOException {
    backUp(BYTES, UNREAD_MAX);
  }

  @Test
  @Tag("slow-storage")
  void twoHundredMegabytesPerReplicaPassALimitOfTenSeconds() throws IOException {
    backUp(200_000_000, Duration.ofSeconds(10));
  }

  private void backUp(int bytes, Duration unreadMax) throws IOException {
    FileNodes sources = new FileNodes(scratch, bytes);
    Path backup = directory.resolve("store.backup");
    try (ImpatientTunnel tunnel = new ImpatientTunnel(unreadMax)) {
      var _ =
          new BackupWriter("store", sources.plan, through(tunnel, sources))
              .take(BackupWriter.Coverage.ALL_NODES, FileNodes.interrupting(backup, tunnel::stall));
      assertEquals(0, tunnel.closedStreams());
    }
    sources.assertIn(backup);
  }

  private Map<String, Endpoint> through(ImpatientTunnel tunnel, FileNodes sources)
      throws IOException {
    Map<String, Endpoint> endpoints = new TreeMap<>();
    for (String name : sources.names()) {
      endpoints.put(name, nodes.add(SnapshotServer.start(0, Optional.of(sources))));
    }
    return tunnel.to(endpoints);
  }

  /** Shows that the model breaks a coordinator that leaves a stream unread. */
  @Test
  void theTunnelClosesAStreamWhoseWindowsAreNotRead() throws IOException {
    FileNodes sources = new FileNodes(scratch, BYTES);
    try (ImpatientTunnel tunnel = new ImpatientTunnel(Duration.ofMillis(200));
        TransferConnection node =
            new TransferConnection(
                through(tunnel, sources).values().iterator().next().connect(30_000), 30_000)) {
      node.writeLine("version 2\ncopy 1\ngo on" + "\nread 0".repeat(32));
      while (tunnel.closedStreams() == 0) {
        tunnel.stall();
      }
    }
  }

  /** Each target has two sources, and stalls before it reads its first byte. */
  @Test
  void aMigrationOutlastsAStalledTarget() throws Exception {
    Placement from = ShardedStore.placement(ShardedStore.TEXT, 2, 2);
    Placement to = ShardedStore.placement(ShardedStore.TEXT, 2, 1);
    SourceNodes sources = new SourceNodes(from, scratch).change(30_000, Integer.MAX_VALUE);
    try (ImpatientTunnel tunnel = new ImpatientTunnel(UNREAD_MAX)) {
      Map<String, Endpoint> old = tunnel.to(nodes.serve(sources));
      Map<String, Endpoint> targets =
          nodes.targets(to, directory, (wal, assignment) -> stalling(wal, assignment, tunnel));
      RestoreCoordinator coordinator =
          new RestoreCoordinator(
              LoopbackNodes.ID, Backup.hosts(to), tunnel.to(targets), Conversion.NONE);
      try (PreCopyTransfer transfer =
          new PreCopyTransfer(coordinator, Optional.empty(), List.of())) {
        transfer.begin(sources.nodes(), old);
        var _ = sources.change(100, 100);
        transfer.transferDelta();
        transfer.release();
      }
      nodes.awaitTargets();
      assertEquals(0, tunnel.closedStreams());
    }
    sources.assertTransferred(to, directory);
  }

  /** A receiver locks its directory for two queries of its state, and then for the files. */
  private static RestoreReceiver stalling(
      Path wal, RowAssignment assignment, ImpatientTunnel tunnel) throws IOException {
    AtomicInteger locks = new AtomicInteger();
    RestoreDirectory slow =
        new RestoreDirectory() {
          @Override
          public Disk lock() throws IOException {
            if (locks.incrementAndGet() == 3) {
              tunnel.stall();
            }
            return DirectoryDisk.take(wal);
          }

          @Override
          public Disk share() {
            return DirectoryDisk.share(wal);
          }
        };
    return new RestoreReceiver(
        Listener.onLoopback(0, Optional.empty()),
        slow,
        assignment,
        LoopbackNodes.ID,
        Optional::empty,
        task -> Thread.ofPlatform().daemon().start(task));
  }
}
