package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.backup.BackupArchive;
import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.backup.ServedBackup;
import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.DataLink;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.FileServer;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.admin.transfer.OfferedFile;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.TlsNetwork;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Conversion;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.TlsContexts;
import dev.dedalus.tls.TlsIdentity;
import dev.dedalus.value.Value;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that go from process to process over TLS, and the relay that replaces that path. */
@Timeout(300)
class DirectTransferIT {
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final LoopbackNodes nodes = new LoopbackNodes();
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  /** The direct connections so far, which a test can break. */
  private final List<ByteStream> connections = new CopyOnWriteArrayList<>();

  private volatile boolean isBlocked;

  /** Records the direct connections, too. */
  private final Version2Transcript transcript = new Version2Transcript();

  @TempDir private Path scratch = Path.of("");
  @TempDir private Path directory = Path.of("");

  @AfterEach
  void stop() throws IOException {
    nodes.close();
  }

  /** Returns the network of another process. No two certificates have the same CA. */
  private DataNetwork network() throws IOException {
    Path files =
        TestAuthority.create("ca").issue("pod").writeTo(Files.createTempDirectory(scratch, "tls"));
    TlsIdentity identity =
        TlsIdentity.parse(
            FileContent.read(files.resolve("tls.crt")), FileContent.read(files.resolve("tls.key")));
    return new Filtered(
        new TlsNetwork(
            TlsContexts.keyManager(identity),
            identity.certificate(),
            LOOPBACK,
            () -> Optional.of(LOOPBACK.getAddress().getHostAddress())));
  }

  /** A network behind a NetworkPolicy. */
  private final class Filtered implements DataNetwork {
    private final DataNetwork tls;

    Filtered(DataNetwork tls) {
      this.tls = tls;
    }

    @Override
    public String fingerprint() {
      return tls.fingerprint();
    }

    @Override
    public String host() throws IOException {
      return tls.host();
    }

    @Override
    public Listener listen(Predicate<String> isTrusted) throws IOException {
      return tls.listen(isTrusted);
    }

    @Override
    public ByteStream connect(DataLink link, int millisMax) throws IOException {
      if (isBlocked) {
        throw new ConnectException("blocked");
      }
      ByteStream stream = tls.connect(link, millisMax);
      connections.add(stream);
      return transcript.record("direct", stream);
    }

    @Override
    public void execute(Runnable task) {
      tls.execute(task);
    }
  }

  private void breakConnections() {
    try {
      for (ByteStream connection : connections) {
        connection.close();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private TransferContext context(Optional<DataNetwork> network) {
    return new TransferContext(Scheduler.SYSTEM, network, warnings::add);
  }

  private Map<String, Endpoint> serve(Set<String> names, Function<String, PausableNode> node)
      throws IOException {
    Map<String, Endpoint> endpoints = new TreeMap<>();
    for (String name : names) {
      Optional<DataNetwork> network = Optional.of(network());
      endpoints.put(
          name, nodes.add(SnapshotServer.start(0, Optional.of(node.apply(name)), () -> network)));
    }
    return endpoints;
  }

  private Map<String, Endpoint> targets(Placement to) throws IOException {
    return nodes.targets(
        to,
        directory,
        (wal, assignment) -> {
          Optional<DataNetwork> network = Optional.of(network());
          return RestoreReceiver.open(0, wal, assignment, LoopbackNodes.ID, () -> network);
        });
  }

  private RestoreCoordinator coordinator(Placement to) throws IOException {
    return coordinator(to, targets(to));
  }

  private RestoreCoordinator coordinator(Placement to, Map<String, Endpoint> targets) {
    return new RestoreCoordinator(
        LoopbackNodes.ID, Backup.hosts(to), targets, Conversion.NONE, context(Optional.empty()));
  }

  private PreCopyTransfer.Progress migrate(int rows, Runnable beforeLastDelta) throws Exception {
    Placement to = ShardedStore.placement(ShardedStore.TEXT, 4, 1);
    SourceNodes sources =
        new SourceNodes(ShardedStore.placement(ShardedStore.TEXT, 2, 2), scratch)
            .change(rows, Integer.MAX_VALUE);
    PreCopyTransfer.Progress progress;
    try (PreCopyTransfer transfer =
        new PreCopyTransfer(coordinator(to), Optional.empty(), List.of())) {
      transfer.begin(sources.nodes(), serve(sources.nodes().keySet(), sources::node));
      var _ = sources.change(100, 100);
      transfer.transferDelta();
      beforeLastDelta.run();
      var _ = sources.change(100, 100);
      transfer.transferDelta();
      progress = transfer.progress();
      transfer.release();
    }
    nodes.awaitTargets();
    sources.assertTransferred(to, directory);
    assertEquals(progress.totalBytes(), progress.copiedBytes());
    return progress;
  }

  @Test
  void aMigrationRelaysOnlyCommandsAndConnectsOnce() throws Exception {
    PreCopyTransfer.Progress progress = migrate(10_000, () -> {});
    assertEquals(List.of(), warnings);
    assertEquals(4, connections.size());
    assertTrue(
        progress.totalBytes() > 500_000 && progress.relayedBytes() < 2_000, progress::toString);
  }

  @Test
  void aBlockedMigrationIsRelayedAndSaysSo() throws Exception {
    isBlocked = true;
    PreCopyTransfer.Progress progress = migrate(1_000, () -> {});
    assertTrue(progress.relayedBytes() > progress.totalBytes(), progress::toString);
    assertEquals(2, warnings.size(), warnings::toString);
    assertTrue(
        warnings.getFirst().endsWith(": blocked; allow TCP port 7401 between these pods"),
        warnings::toString);
  }

  @Test
  void aDeltaIsRelayedWhenTheConnectionsBreak() throws Exception {
    var _ = migrate(1_000, this::breakConnections);
    assertEquals(2, warnings.size(), warnings::toString);
  }

  /** The rows come from the source's own report, because the files bypass the coordinator. */
  @Test
  void positionsAreExactInEveryRound() throws IOException {
    try (StoredReplicas replicas = new StoredReplicas();
        PreCopyTransfer transfer =
            new PreCopyTransfer(
                coordinator(replicas.placement),
                Optional.empty(),
                ReplicatedLog.of(replicas.placement.program()))) {
      SortedMap<String, ShardHost> hosts = Backup.hosts(replicas.placement);
      Map<String, Endpoint> old = serve(hosts.keySet(), replicas::node);
      replicas.insert(0, "data", Value.of(1), Value.of("x".repeat(3_000_000)));
      replicas.insert(0, "log", Value.of(1), Value.of("first"));
      replicas.insert(1, "loading");
      transfer.begin(hosts, old);
      assertEquals(
          Optional.of("shard 1 of replica[1] is receiving a state transfer"), transfer.obstacle());
      replicas.delete(1, "loading");
      replicas.move(1, 6);
      transfer.transferDelta();
      assertEquals(
          Optional.of(
              "shard 1 of replica[0] is at log position 5, and another replica has reached 6"),
          transfer.obstacle());
      replicas.move(0, 6);
      transfer.transferDelta();
      assertTrue(transfer.obstacle().orElseThrow().contains("the beginning of the log"));
      replicas.delete(0, "log", Value.of(1), Value.of("first"));
      transfer.transferDelta();
      assertEquals(Optional.empty(), transfer.obstacle());
      assertTrue(transfer.progress().relayedBytes() < 10_000);
    }
  }

  /** The transcripts are those of the first release with version 2. Never regenerate them. */
  @ParameterizedTest
  @ValueSource(strings = {"direct", "relayed"})
  void bothEndsOfAMigrationFollowTheTranscript(String path) throws Exception {
    isBlocked = path.equals("relayed");
    try (StoredReplicas replicas = new StoredReplicas()) {
      Placement placement = replicas.placement;
      SortedMap<String, ShardHost> hosts = Backup.hosts(placement);
      Map<String, Endpoint> old = serve(hosts.keySet(), replicas::node);
      Map<String, Endpoint> targets = targets(placement);
      try (PreCopyTransfer transfer =
          new PreCopyTransfer(
              coordinator(placement, transcript.record("target", targets, "replica-0-1")),
              Optional.empty(),
              ReplicatedLog.of(placement.program()))) {
        transfer.begin(hosts, transcript.record("source", old, "replica-0-1"));
        replicas.move(0, 6);
        replicas.move(1, 6);
        transfer.transferDelta();
        transfer.release();
      }
      nodes.awaitTargets();
    }
    Path recorded =
        Path.of("src/test/resources/dev/dedalus/transfer/copy-protocol-2-" + path + ".txt");
    assertEquals(Files.readString(recorded), transcript.text());
  }

  @Test
  void aBackupContinuesThroughTheRelayWhereItsConnectionBroke() throws IOException {
    FileNodes sources = new FileNodes(scratch, 2 * TransferConnection.WINDOW_BYTES + 1);
    Path backup = directory.resolve("store.backup");
    var _ =
        new BackupWriter(
                "store",
                sources.plan,
                serve(sources.names(), _ -> sources),
                context(Optional.of(network())))
            .take(
                BackupWriter.Coverage.ALL_NODES,
                FileNodes.interrupting(backup, this::breakConnections));
    sources.assertIn(backup);
    assertEquals(2, connections.size());
    assertEquals(1, warnings.size(), "the second node is read directly: " + warnings);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nodesFetchABackupFromItsRestore(boolean blocked) throws Exception {
    isBlocked = blocked;
    Placement to = ShardedStore.placement(ShardedStore.TEXT, 8, 1);
    Path stored = Path.of("src/test/resources/dev/dedalus/transfer/store-2.backup");
    try (BackupArchive backup = BackupArchive.open(stored, "the backup");
        ServedBackup served = new ServedBackup(backup, network())) {
      assertEquals(2, coordinator(to).run(served, new LoopbackNodes.Unrecorded()));
    }
    nodes.awaitTargets();
    new SourceNodes(ShardedStore.placement(ShardedStore.TEXT, 4, 3), scratch)
        .change(400, 200)
        .assertTransferred(to, directory);
    assertEquals(blocked ? 0 : 6, connections.size());
    assertEquals(blocked ? 2 : 0, warnings.size(), warnings::toString);
  }

  @Test
  void aLinkNeedsBothCertificatesAndItsTicketAndEndsWithTheTransfer() throws IOException {
    DataNetwork receiver = network();
    DataNetwork stranger = network();
    FileNodes sources = new FileNodes(scratch, 10);
    String node = sources.names().iterator().next();
    try (ConsistentSnapshot copies =
        ConsistentSnapshot.copy(
            Backup.hosts(sources.plan.placement()), serve(sources.names(), _ -> sources))) {
      DataLink link = copies.link(node, receiver.fingerprint());
      assertThrows(IOException.class, () -> link.open(stranger));
      DataLink impostor =
          new DataLink(link.host(), link.port(), stranger.fingerprint(), link.ticket());
      assertThrows(IOException.class, () -> impostor.open(receiver));
      DataLink guessed = new DataLink(link.host(), link.port(), link.fingerprint(), "00");
      assertThrows(IOException.class, () -> guessed.open(receiver));
      try (TransferConnection connection = link.open(receiver)) {
        assertEquals(10, connection.readWindow(10, 0, new byte[10]));
        String again = assertThrows(IOException.class, () -> link.open(receiver)).getMessage();
        assertTrue(String.valueOf(again).endsWith("the ticket is unknown or has been used"), again);
        end(copies);
        assertThrows(EOFException.class, connection::readLine);
      }
    }
  }

  private static void end(ConsistentSnapshot copies) throws IOException {
    copies.close();
  }

  @Test
  void aServerLimitsItsLinksAndItsStrangers() throws IOException {
    OfferedFile unread =
        new OfferedFile() {
          @Override
          public long size() {
            return 0;
          }

          @Override
          public void copy(long offset, int length, OutputStream to) {}
        };
    DataNetwork receiver = network();
    try (FileServer server = new FileServer(network())) {
      DataLink link = server.grant(receiver.fingerprint(), unread);
      for (int silent = 0; silent < 1 + FileServer.STRANGERS_MAX; silent++) {
        connections.add(LoopbackNodes.endpoint(link.port()).connect(10_000));
      }
      assertThrows(IOException.class, () -> link.open(receiver));
      for (int links = 1; links < FileServer.GRANTS_MAX; links++) {
        var _ = server.grant(receiver.fingerprint(), unread);
      }
      assertThrows(IOException.class, () -> server.grant(receiver.fingerprint(), unread));
    } finally {
      breakConnections();
    }
  }
}
