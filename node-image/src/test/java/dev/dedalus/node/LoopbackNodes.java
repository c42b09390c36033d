package dev.dedalus.node;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.health.Log;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.storage.StorageEnvironment;
import dev.dedalus.storage.StorageRole;
import dev.dedalus.transfer.DeltaReceiver;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.TestEpochs;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.address.AddressBook.Address;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.tls.PeerTls;
import dev.dedalus.transport.tls.TestCredentials;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.WalSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Nodes of a plan in this process, on loopback, and a router that stands for clients. */
final class LoopbackNodes {
  private static final int WAIT_SECONDS_MAX = Integer.getInteger("loopback.waitSeconds", 300);

  private final Map<String, Address> addresses = new ConcurrentHashMap<>();
  private final AddressBook book = name -> Optional.ofNullable(addresses.get(name));
  private final Map<String, NodeProcess> nodes = new TreeMap<>();
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final Optional<Path> data;
  private final Set<String> started = new HashSet<>();
  private Optional<TestAuthority> authority = Optional.empty();
  private final Set<String> acceptedIds = ConcurrentHashMap.newKeySet();
  private boolean tracksLosses;
  private volatile boolean lossesAccepted;

  /** Creates nodes without WALs. */
  LoopbackNodes() {
    data = Optional.empty();
  }

  /** Creates nodes that have their WALs in a directory. */
  LoopbackNodes(Path data) {
    this.data = Optional.of(data);
  }

  /** Creates nodes with WALs that notice a lost disk, as real processes do. */
  static LoopbackNodes trackingLosses(Path data) {
    LoopbackNodes nodes = new LoopbackNodes(data);
    nodes.tracksLosses = true;
    return nodes;
  }

  /** Makes the processes that start from now on require mutual TLS. */
  void requireTls() {
    authority = Optional.of(TestAuthority.create("ca"));
  }

  private Optional<PeerTls> tls(Placement placement, String process) throws IOException {
    return authority.isEmpty()
        ? Optional.empty()
        : new TestCredentials(
                data.orElseThrow(), placement, process, authority.get(), TestCredentials.DOMAIN)
            .tls();
  }

  private NodeWal openWal(Placement placement, PhysicalNode node, Log log) throws IOException {
    if (!tracksLosses) {
      return NodeWal.open(directory(node), placement, node, "plan", log::warn);
    }
    boolean hasStarted = !started.add(node.name());
    StorageEnvironment environment =
        new StorageEnvironment() {
          @Override
          public boolean hasStarted() {
            return hasStarted;
          }

          @Override
          public boolean isRestored() {
            return false;
          }

          @Override
          public boolean hasAccepted(String lossId) {
            return lossesAccepted || acceptedIds.contains(lossId);
          }

          @Override
          public void awaitAcceptance(StorageStatus lost) {
            if (!lossesAccepted) {
              throw new AssertionError(lost.message());
            }
          }
        };
    StorageRole role = StorageRole.of(placement, node, 1);
    NodeStorage storage =
        new NodeStorage(DirectoryDisk.await(directory(node)), role, new SecureRandom(), log);
    return NodeWal.open(storage, environment, placement, node, "plan", log::warn);
  }

  private Path directory(PhysicalNode node) {
    return data.orElseThrow().resolve(node.name());
  }

  /** Stops nodes, and starts them again with empty directories. */
  void replaceDisks(Placement placement, List<PhysicalNode> lost) throws Exception {
    for (PhysicalNode node : lost) {
      stop(node);
      Files.move(
          directory(node), Files.createTempDirectory(data.orElseThrow(), "old").resolve("disk"));
    }
    for (PhysicalNode node : lost) {
      run(start(placement, node, 2));
    }
  }

  /** Accepts all losses from now on. */
  void acceptLosses() {
    lossesAccepted = true;
  }

  /** Accepts only the present loss of a node. */
  void acceptLoss(PhysicalNode node) throws Exception {
    acceptedIds.add(storage(node).loss().orElseThrow().id());
  }

  StorageStatus storage(PhysicalNode node) throws Exception {
    return StorageStatus.parse(
            HealthPortClient.get(node(node.name()).healthPort(), StorageStatus.PATH))
        .orElseThrow();
  }

  /** Returns the number of rows in the WAL of a stopped node. */
  long durableRows(PhysicalNode node) throws IOException {
    return WalSummary.read(directory(node), line -> {}).rows().values().stream()
        .mapToLong(Set::size)
        .sum();
  }

  /** Starts a node, which does not know the others yet. */
  NodeProcess start(Placement placement, PhysicalNode node, long epoch) throws Exception {
    return start(placement, node, epoch, Optional.empty());
  }

  /**
   * The same, but the target of a migration blocks until its release. Several can do so at once.
   */
  NodeProcess start(
      Placement placement, PhysicalNode node, long epoch, Optional<DeltaReceiver> deltas)
      throws Exception {
    Log log = line -> System.err.println(node.name() + ": " + line);
    Optional<NodeWal> wal = Optional.empty();
    long start = epoch;
    if (data.isPresent() && WalSchema.isLogged(placement, node)) {
      wal = Optional.of(openWal(placement, node, log));
      deltas.ifPresent(wal.get()::follow);
      start = wal.get().begin(tracksLosses ? System.currentTimeMillis() : epoch);
    }
    Epoch life = tracksLosses ? Epoch.starting(start, new SecureRandom()) : TestEpochs.of(start, 1);
    NodeSettings settings =
        new NodeSettings(
            "plan",
            placement,
            1,
            node,
            life,
            0,
            0,
            tls(placement, node.name()),
            Optional.of(new DeploymentId("test")),
            Optional.empty());
    NodeProcess process = NodeProcess.start(settings, wal, log);
    synchronized (this) {
      opened.add(process);
      nodes.put(node.name(), process);
    }
    addresses.put(node.name(), new Address("127.0.0.1", process.port()));
    return process;
  }

  /** Starts and runs all nodes, and a router. */
  TestRouter run(Placement placement) throws Exception {
    for (PhysicalNode node : placement.nodes()) {
      start(placement, node, 1);
    }
    TestRouter router = new TestRouter("plan", placement, book, tls(placement, "router-0"));
    opened.add(router);
    addresses.put("router-0", new Address("127.0.0.1", router.port()));
    nodes.values().forEach(this::run);
    return router;
  }

  /** Runs a node that was started. */
  void run(NodeProcess node) {
    node.run(book);
  }

  /** The node of this name. */
  NodeProcess node(String name) {
    return Optional.ofNullable(nodes.get(name)).orElseThrow();
  }

  /** Waits until a node is ready. */
  void awaitReady(PhysicalNode node) throws Exception {
    awaitPage(node, "/readyz", page -> !page.startsWith("not ready"));
  }

  /** Waits until the reason why a node is not ready contains a text. */
  void awaitReadiness(PhysicalNode node, String reason) throws Exception {
    awaitPage(node, "/readyz", page -> page.contains(reason));
  }

  /** Waits until a node retains a number of rows of a relation. */
  void awaitRows(PhysicalNode node, String relation, int rows) throws Exception {
    String sample = "dedalus_rows_carried{relation=\"" + relation + "\"} " + rows + ".0";
    awaitPage(node, "/metrics", page -> page.contains(sample));
  }

  private void awaitPage(PhysicalNode node, String path, Predicate<String> expected)
      throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
    NodeProcess process = node(node.name());
    String page = HealthPortClient.get(process.healthPort(), path);
    while (!expected.test(page)) {
      if (process.failed().isDone()) {
        throw new AssertionError(node.name() + " has failed", process.failed().get());
      }
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError(node.name() + ": " + page);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
      page = HealthPortClient.get(process.healthPort(), path);
    }
  }

  /** Ends a node. */
  void stop(PhysicalNode node) {
    NodeProcess ending = node(node.name());
    ending.close();
    ending.awaitClosed();
    opened.remove(ending);
  }

  /** Ends a node and starts it again. */
  void restart(Placement placement, PhysicalNode node, long epoch) throws Exception {
    stop(node);
    run(start(placement, node, epoch));
  }

  /** Ends all. */
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }
}
