package dev.dedalus.training;

import dev.dedalus.admin.health.Readiness;
import dev.dedalus.node.NodeMain;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.router.RouterMain;
import dev.dedalus.transport.address.AddressFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The nodes and the router of a plan as threads of this JVM. They run the real entry points, so
 * that the training covers their whole start. They end only with the JVM.
 *
 * @param processes the ports of each node and of the router
 */
record TrainingCluster(List<PortAnnouncement> processes) {
  private static final Duration START_MAX = Duration.ofMinutes(5);
  private static final Duration POLL = Duration.ofMillis(50);

  /** Starts all processes and waits until they are ready. Takes over the standard output. */
  static TrainingCluster start(Plan plan, Path directory, TrainingCertificate certificate)
      throws IOException {
    for (ListenAddress address : ListenAddress.values()) {
      address.set(InetAddress.getLoopbackAddress());
    }
    // The nodes start together on a build host that may be busy.
    System.setProperty(AddressFile.SECONDS_MAX, Long.toString(START_MAX.toSeconds()));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    Path planFile = Files.writeString(directory.resolve("plan.json"), PlanJson.write(plan));
    Path addresses = directory.resolve("addresses.json");
    List<String> common =
        List.of(
            "--plan",
            planFile.toString(),
            "--addresses",
            addresses.toString(),
            "--control-port",
            "0");
    for (PhysicalNode node : plan.placement().nodes()) {
      String data = directory.resolve(node.name()).toString();
      start(NodeMain::main, common, "--node", node.name(), "--data", data, "--copy-port", "0");
    }
    String chain = certificate.certificate().toString();
    String key = certificate.key().toString();
    start(RouterMain::main, common, "--node", "router-0", "--tls-cert", chain, "--tls-key", key);
    await(() -> announcements(out).size() > plan.placement().nodes().size());
    TrainingCluster cluster = new TrainingCluster(announcements(out));
    cluster.writeAddresses(addresses);
    for (PortAnnouncement process : cluster.processes) {
      await(() -> Readiness.ask(process.health()).ready());
    }
    return cluster;
  }

  private static void start(Consumer<String[]> main, List<String> common, String... own) {
    List<String> arguments = new ArrayList<>(common);
    arguments.addAll(List.of(own));
    Thread.ofPlatform().daemon().start(() -> main.accept(arguments.toArray(String[]::new)));
  }

  private static List<PortAnnouncement> announcements(ByteArrayOutputStream out) {
    return out.toString(StandardCharsets.UTF_8)
        .lines()
        .map(PortAnnouncement::read)
        .flatMap(Optional::stream)
        .toList();
  }

  private void writeAddresses(Path file) throws IOException {
    Map<String, String> addresses = new TreeMap<>();
    processes.forEach(process -> addresses.put(process.name(), "127.0.0.1:" + process.port()));
    new AddressFile(file).write(addresses);
  }

  private static void await(BooleanSupplier condition) throws IOException {
    long deadline = System.nanoTime() + START_MAX.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("the nodes did not start in " + START_MAX.toMinutes() + " minutes");
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Returns the router's client port. */
  int clientPort() {
    return processes.stream()
        .flatMapToInt(process -> process.clientPort().stream())
        .findFirst()
        .orElseThrow();
  }
}
