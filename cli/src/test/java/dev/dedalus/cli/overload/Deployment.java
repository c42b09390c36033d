package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.cli.local.LocalOptions;
import dev.dedalus.cli.local.ProcessSpec;
import dev.dedalus.cli.local.StartRecords;
import dev.dedalus.cli.process.PartitionedNetwork;
import dev.dedalus.cli.running.DataDirectory;
import dev.dedalus.cli.running.Discards;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.transport.address.AddressFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a service, each with the JVM options and the memory limit of a default pod.
 * {@code dedalus run} would give them other options, and would hide their exits by restarting them.
 */
final class Deployment implements AutoCloseable {
  private static final Duration START_MAX = Duration.ofMinutes(2);

  private final Path directory;
  private final DataDirectory store;
  private final List<Pod> pods = new CopyOnWriteArrayList<>();

  /** Empties the control groups of an interrupted test, so that they can be deleted. */
  private final Thread onExit = new Thread(() -> pods.forEach(Pod::kill));

  /** Below the ephemeral range, so that no outgoing connection takes a port during a restart. */
  private final Iterator<String> ports =
      new SplittableRandom()
          .ints(12_000, 30_000)
          .distinct()
          .filter(Deployment::isFree)
          .mapToObj(Integer::toString)
          .iterator();

  private @Nullable PartitionedNetwork network;

  /** A test of a running service. */
  interface Scenario {
    void run(Deployment service) throws Exception;
  }

  private Deployment(Path directory) throws IOException {
    this.directory = directory;
    store = new DataDirectory(Files.createDirectory(directory.resolve("data")));
    Runtime.getRuntime().addShutdownHook(onExit);
  }

  /**
   * Runs a scenario, which also fails if a process exits. A failure keeps the logs and the metrics.
   */
  static void test(Manifest manifest, Scenario scenario) throws IOException {
    Path all = Files.createDirectories(Path.of("target", "overload").toAbsolutePath());
    Path directory = Files.createTempDirectory(all, manifest.name() + "-");
    try (Deployment service = new Deployment(directory)) {
      try {
        service.start(manifest);
        scenario.run(service);
        service.requireNoExit();
        System.out.println(
            manifest.name()
                + ": passed, peak MiB "
                + service.pods.stream().map(Pod::peakMebibytes).toList());
      } catch (Exception | AssertionError failure) {
        service.saveMetrics();
        throw new AssertionError(
            "%s%nExits: %s%nLogs: %s".formatted(failure.getMessage(), service.exits(), directory),
            failure);
      }
    }
    delete(directory);
  }

  /** Kills all processes, migrates their data to another manifest, and starts its processes. */
  void migrate(Manifest manifest) throws Exception {
    requireNoExit();
    pods.forEach(Pod::kill);
    for (Pod pod : pods) {
      pod.close();
    }
    pods.clear();
    start(manifest);
  }

  private void start(Manifest manifest) throws Exception {
    Release release = Release.selected();
    Path plan = directory.resolve("plan.json");
    Path addresses = directory.resolve("addresses.json");
    Path secret = directory.resolve("transfer.secret");
    release.plan(manifest.write(directory), plan);
    Files.deleteIfExists(addresses);
    Files.deleteIfExists(secret);
    TransferSecret.random().write(secret);
    String json = Files.readString(plan);
    store.prepare(
        PlanJson.read(json), Discards.NONE, new Terminal(System.out, System.out, false, "dedalus"));
    Path data = store.nodes();
    Path logs = Files.createTempDirectory(directory, "logs-");
    StartRecords records = new StartRecords(data);
    Map<String, String> environment =
        Map.of(
            StorageRecords.VARIABLE,
            records.directory().toString(),
            TransferSecret.VARIABLE,
            secret.toString());
    List<String> nodes =
        PlanJson.read(json).placement().nodes().stream().map(PhysicalNode::name).toList();
    for (ProcessSpec process : LocalOptions.of(json, nodes, 1, List.of()).processes()) {
      String name = process.name();
      List<String> java = new ArrayList<>(release.java(process.mainClass()));
      java.addAll(
          List.of("--plan", plan.toString(), "--addresses", addresses.toString(), "--node", name));
      java.addAll(List.of("--port", ports.next(), "--health-port", ports.next()));
      java.addAll(
          nodes.contains(name)
              ? List.of("--data", data.resolve(name).toString())
              : List.of("--client-port", ports.next()));
      pods.add(new Pod(name, java, environment, logs.resolve(name + ".log")));
    }
    for (Pod pod : pods) {
      await("the ports of " + pod.name(), START_MAX, () -> pod.announcement().isPresent());
      pod.recordPorts();
    }
    records.add(
        pods.stream().filter(pod -> pod.ports().copyPort().isPresent()).map(Pod::name).toList());
    if (manifest.proxied()) {
      network = new PartitionedNetwork(addresses, pods.stream().map(Pod::ports).toList());
    } else {
      new AddressFile(addresses)
          .write(
              pods.stream()
                  .collect(Collectors.toMap(Pod::name, pod -> "127.0.0.1:" + pod.ports().port())));
    }
    awaitReady();
    double quota = memory(nodes().getLast().metrics(), "limit");
    assertTrue(quota < MemoryGroup.LIMIT_BYTES, "the JVM ignores its control group");
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  List<Pod> pods() {
    return List.copyOf(pods);
  }

  List<Pod> nodes() {
    return pods().subList(0, pods.size() - 1);
  }

  Pod router() {
    return pods.getLast();
  }

  InetSocketAddress address() {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), router().ports().clientPort().orElseThrow());
  }

  PartitionedNetwork network() {
    return Objects.requireNonNull(network);
  }

  /**
   * Returns the servers that lead a shard on Raft. Up to revision 5, their table is {@code office}.
   */
  List<Pod> leaders() {
    return nodes().stream()
        .filter(pod ->
            pod.metrics().sums("dedalus_rows_carried", "relation").entrySet().stream()
                .anyMatch(rows ->
                    rows.getKey().matches(".*::(leader_term|office)") && rows.getValue() > 0))
        .toList();
  }

  Pod leader() {
    await("one leader", START_MAX, () -> leaders().size() == 1);
    return leaders().getFirst();
  }

  Pod follower() {
    return nodes().get((nodes().indexOf(leader()) + 1) % nodes().size());
  }

  /** Sends a request once, on a new connection. */
  Response ask(Request request) {
    try (HttpConnection connection = new HttpConnection(address())) {
      return connection.ask(request);
    }
  }

  /** Sends a request without a body to a path of the router. */
  Response post(String path) {
    return HttpConnection.post(address(), path);
  }

  /** Returns the sum of a metric of the router. */
  long gauge(String name) {
    return (long) router().metrics().sum(name);
  }

  /**
   * Sends a request until it gets a reply other than the {@code busy} of {@code twopc}, for at most
   * 30 s.
   */
  Response askUntilServed(Request request) {
    List<Response> responses = new ArrayList<>();
    try {
      await(
          "a reply to " + request.name(),
          Duration.ofSeconds(30),
          () -> {
            responses.add(ask(request));
            return responses.getLast().status() == 200
                && !responses.getLast().outcome().equals("busy");
          });
    } catch (AssertionError late) {
      throw new AssertionError(late.getMessage() + ": " + responses.getLast(), late);
    }
    return responses.getLast();
  }

  /** Kills processes, starts them again, and waits until all are ready. */
  void restart(List<Pod> chosen) throws IOException {
    requireNoExit();
    chosen.forEach(Pod::kill);
    for (Pod pod : chosen) {
      pod.start();
    }
    awaitReady();
  }

  /** Kills a node and deletes its data. */
  void loseDisk(Pod node) throws IOException {
    node.kill();
    delete(store.nodes().resolve(node.name()));
  }

  void awaitReady() {
    for (Pod pod : pods) {
      await(pod.name() + " to be ready", START_MAX, () -> pod.readiness().ready());
    }
  }

  /** Waits for a condition, and fails early if a process exits. */
  void await(String what, Duration limit, BooleanSupplier condition) {
    Deadline deadline = Deadline.after(limit);
    while (!condition.getAsBoolean()) {
      requireNoExit();
      assertFalse(deadline.hasPassed(), "waited " + limit.toSeconds() + " s for " + what);
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }
  }

  List<String> exits() {
    return pods.stream().flatMap(pod -> pod.unaskedExit().stream()).toList();
  }

  void requireNoExit() {
    if (!exits().isEmpty()) {
      throw new AssertionError(String.join("; ", exits()));
    }
  }

  long failedSteps() {
    return (long)
        nodes().stream().mapToDouble(pod -> pod.metrics().sum("dedalus_step_failures_total")).sum();
  }

  /** Returns the fraction of its memory quota that the fullest node uses. */
  double fullness() {
    return nodes().stream()
        .map(Pod::metrics)
        .mapToDouble(metrics -> memory(metrics, "used") / Math.max(1, memory(metrics, "limit")))
        .max()
        .orElseThrow();
  }

  private static double memory(MetricsText metrics, String quantity) {
    return metrics
        .sums("dedalus_quota_" + quantity + "_bytes", "resource")
        .getOrDefault("memory", 0.0);
  }

  private void saveMetrics() throws IOException {
    for (Pod pod : pods) {
      Optional<PortAnnouncement> ports = pod.announcement();
      if (ports.isPresent() && pod.unaskedExit().isEmpty()) {
        InetSocketAddress health = ports.get().health();
        Files.writeString(
            directory.resolve(pod.name() + ".metrics"),
            "# " + Readiness.ask(health) + "\n" + HttpConnection.get(health, "/metrics").body());
      }
    }
  }

  private static void delete(Path tree) throws IOException {
    try (Stream<Path> files = Files.walk(tree)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  @Override
  public void close() throws IOException {
    pods.forEach(Pod::kill);
    for (Pod pod : pods) {
      pod.close();
    }
    if (network != null) {
      network.close();
    }
    delete(directory.resolve("data"));
    Runtime.getRuntime().removeShutdownHook(onExit);
  }
}
