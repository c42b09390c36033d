package dev.dedalus.cli.bench;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.cli.local.QuotaTarget;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.node.NodeProcess;
import dev.dedalus.node.NodeSettings;
import dev.dedalus.node.NodeWal;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.router.InProcessRouter;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.address.AddressBook.Address;
import dev.dedalus.transport.tls.PeerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the nodes and routers of a protocol as threads of this process, connected by sockets. Java
 * compiles their common code once, so they are warm within seconds.
 */
public final class InProcessCluster implements AutoCloseable {
  private static final long READY_NANOS_MAX = TimeUnit.SECONDS.toNanos(180);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Map<String, Address> addresses = new ConcurrentHashMap<>();
  private final AddressBook book = name -> Optional.ofNullable(addresses.get(name));
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final List<BenchTarget.Member> members = new ArrayList<>();
  private final List<InetSocketAddress> clients = new ArrayList<>();

  private final List<QuotaTarget> tenants = new ArrayList<>();
  private final Set<Long> threads = new HashSet<>();
  private final SortedMap<String, CompletableFuture<Throwable>> failures = new TreeMap<>();

  private InProcessCluster() {}

  /**
   * Starts all nodes and routers, and waits until they are ready.
   *
   * @param data where nodes have their logs
   * @throws IOException if one does not start; none is left running then
   */
  public static InProcessCluster start(Plan plan, Path data) throws IOException {
    InProcessCluster protocol = new InProcessCluster();
    try {
      protocol.open(SecretFiles.load(plan, System.getenv()), data);
      return protocol;
    } catch (IOException | RuntimeException e) {
      protocol.close();
      throw e;
    }
  }

  private void open(Plan plan, Path data) throws IOException {
    threads.addAll(QuotaTarget.Whole.current().threads());
    for (PhysicalNode node : plan.placement().nodes()) {
      nodes.add(open(plan, node, data));
    }
    List<InProcessRouter> routers = new ArrayList<>();
    for (int number = 0; number < plan.routers(); number++) {
      InProcessRouter router =
          InProcessRouter.start(plan, number, peerTls(plan, "router-" + number), line -> {});
      opened.add(router);
      routers.add(router);
      var ports = router.announcement();
      add(ports.name(), "router", ports.port(), ports.healthPort());
      clients.add(loopback(ports.clientPort().orElseThrow()));
    }
    nodes.forEach(node -> node.run(book));
    routers.forEach(router -> router.connect(book));
    awaitReady();
  }

  private NodeProcess open(Plan plan, PhysicalNode node, Path data) throws IOException {
    Optional<PeerTls> tls = peerTls(plan, node.name());
    long now = System.currentTimeMillis();
    Optional<NodeWal> kept = Optional.empty();
    if (WalSchema.isLogged(plan.placement(), node)) {
      NodeWal log =
          NodeWal.open(
              data.resolve(node.name()), plan.placement(), node, plan.nodesHash(), line -> {});
      now = log.begin(now);
      kept = Optional.of(log);
    }
    Epoch life = Epoch.starting(now, new SplittableRandom());
    NodeSettings settings =
        new NodeSettings(
            plan.hash(),
            plan.placement(),
            plan.routers(),
            node,
            life,
            0,
            0,
            tls,
            Optional.empty(),
            Optional.empty());
    NodeProcess process = NodeProcess.start(settings, kept, line -> {});
    opened.add(process);
    failures.put(node.name(), process.failed());
    add(node.name(), node.part(), process.port(), process.healthPort());
    return process;
  }

  /** Reads the same variables as a child process, which would inherit them from this one. */
  private Optional<PeerTls> peerTls(Plan plan, String process) throws IOException {
    Optional<PeerTls> tls = PeerTls.start(System.getenv(), plan.placement(), process, line -> {});
    tls.ifPresent(opened::add);
    return tls;
  }

  /** It has just started: the threads that are new are its own. */
  private void add(String name, String part, int port, int healthPort) throws IOException {
    List<Long> own = new ArrayList<>(QuotaTarget.Whole.current().threads());
    own.removeAll(threads);
    threads.addAll(own);
    tenants.add(new QuotaTarget.Threads(own));
    addresses.put(name, new Address("127.0.0.1", port));
    members.add(new BenchTarget.Member(name, part, loopback(healthPort), true));
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private void awaitReady() throws IOException {
    long until = System.nanoTime() + READY_NANOS_MAX;
    for (BenchTarget.Member member : members) {
      for (Readiness state = Readiness.ask(member.health());
          !state.ready();
          state = Readiness.ask(member.health())) {
        if (System.nanoTime() - until > 0
            || Thread.currentThread().isInterrupted()
            || !failed().isEmpty()) {
          throw new IOException(
              failed().isEmpty()
                  ? member.name()
                      + " did not become ready: it "
                      + state.waitsFor().orElse("does not respond")
                  : "nodes failed: " + String.join(", ", failed()));
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
    }
  }

  /** What a load driver has to know. */
  public BenchTarget target() {
    return new BenchTarget(clients, members);
  }

  /** The threads of each node and router. */
  public List<QuotaTarget> tenants() {
    return List.copyOf(tenants);
  }

  /** The nodes that have stopped although nobody asked them to, each with its reason. */
  public List<String> failed() {
    return failures.entrySet().stream()
        .filter(node -> node.getValue().isDone())
        .map(node -> node.getKey() + " (" + reason(node.getValue().join()) + ")")
        .toList();
  }

  private static String reason(Throwable stopping) {
    return Causes.describe(stopping);
  }

  @Override
  public void close() {
    for (AutoCloseable each : opened.reversed()) {
      try {
        each.close();
      } catch (Exception e) {
        throw new IllegalStateException("nodes and routers close without exceptions", e);
      }
    }
    // A snapshot may still be in progress, and the caller deletes the directories next.
    nodes.forEach(NodeProcess::awaitClosed);
  }
}
