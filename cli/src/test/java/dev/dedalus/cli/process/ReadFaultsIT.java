package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.local.ClusterListener;
import dev.dedalus.cli.local.LocalCluster;
import dev.dedalus.cli.local.LocalOptions;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.load.Load;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads that bypass the log stay linearizable while real processes are partitioned, paused and
 * killed. Clients of the first router only read, so they keep asking a leader that was deposed.
 * Clients of the second router also write, and always reach a majority.
 */
@Tag("slow-kills")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@ExtendWith(CachedNodeClasses.class)
class ReadFaultsIT {
  private static final int ROUNDS = Integer.getInteger("faults.rounds", 2);

  /** A session prefers one proposer, so several sessions are needed to reach both. */
  private static final int SESSIONS = 6;

  /** Half of these requests are more commands than are retained for a replica that is cut off. */
  private static final int BEYOND_RETENTION = 20_000;

  private static final int OUTSTANDING = 200;
  private static final int WRITES_PER_FAULT = 500;
  private static final int METRICS_MILLIS_MAX = 30_000;
  private static final List<String> PROPOSERS = List.of("proposer-0-0", "proposer-1-0");
  private static final List<String> REPLICAS = List.of("replica-0-0", "replica-1-0");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path work = Path.of("");

  @Test
  void historiesAreLinearizable() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(options(), ClusterListener.NONE);
        PartitionedNetwork network = new PartitionedNetwork(cluster)) {
      // The restarted processes connect through the proxies.
      cluster.processes().keySet().forEach(name -> cluster.handle(name).destroyForcibly());
      try (SessionClient readers = new SessionClient(router(cluster, 0), SESSIONS);
          SessionClient writers = new SessionClient(router(cluster, 1), SESSIONS)) {
        RegisterWorkload history =
            new RegisterWorkload((client, operation, fields) ->
                (client > SESSIONS ? readers : writers).ask(client, operation, fields));
        try (Load _ = new Load(SESSIONS, 1, history.readsOnly(SESSIONS))) {
          for (int round = 0; round < ROUNDS; round++) {
            partitionLeader(cluster, network, history, round);
            pause(cluster, history, leader(cluster));
            pause(cluster, history, REPLICAS.get(round % 2));
            cluster.handle(leader(cluster)).destroyForcibly();
            write(history);
          }
        }
        System.out.println(history.check(work));
      }
      assertEquals(List.of(), cluster.failures());
    }
  }

  /**
   * No write is in flight when the partition starts. The old leader's replica has then executed all
   * slots that the old leader knows, and only the acceptors keep it from answering with old values.
   */
  private static void partitionLeader(
      LocalCluster cluster, PartitionedNetwork network, RegisterWorkload history, int round)
      throws Exception {
    String replica = REPLICAS.get(round % 2);
    write(history);
    awaitReadsAt(cluster, replica);
    String leader = leader(cluster);
    network.isolate(Set.of("router-0", leader, replica, "acceptor-" + round % 3 + "-0"));
    try {
      write(history);
      try (KnownKeysWorkload keys = new KnownKeysWorkload(router(cluster, 1), OUTSTANDING);
          Load filling = keys.start(OUTSTANDING)) {
        filling.awaitAnswers(BEYOND_RETENTION);
      }
      // The commands that were held back for the old incarnation are then lost.
      cluster.handle(replica).destroyForcibly();
    } finally {
      network.isolate(Set.of());
    }
    write(history);
    awaitReadsAt(cluster, replica);
    assertTrue(sent(cluster, replica, "paxos::fetch") > 0, "no state transfer has happened");
  }

  private static void pause(LocalCluster cluster, RegisterWorkload history, String node)
      throws Exception {
    CliProcess.signal("STOP", cluster.handle(node).pid());
    try {
      write(history);
    } finally {
      CliProcess.signal("CONT", cluster.handle(node).pid());
    }
    write(history);
  }

  /** Writes and reads, and returns when all requests have been answered. */
  private static void write(RegisterWorkload history) {
    long until = history.writes() + WRITES_PER_FAULT;
    try (Load clients = new Load(SESSIONS, until, history)) {
      await(() -> history.writes() >= until || clients.failure().isDone());
    }
  }

  private static void awaitReadsAt(LocalCluster cluster, String replica) {
    double served = sent(cluster, replica, "paxos::served");
    await(() -> sent(cluster, replica, "paxos::served") > served + 10);
  }

  /** Returns the only proposer that confirms its ballot for reads. */
  private static String leader(LocalCluster cluster) {
    while (true) {
      List<Double> before = probes(cluster);
      await(() -> !probes(cluster).equals(before));
      List<Double> after = probes(cluster);
      int[] probing = IntStream.range(0, 2).filter(i -> after.get(i) > before.get(i)).toArray();
      if (probing.length == 1) {
        return PROPOSERS.get(probing[0]);
      }
    }
  }

  private static List<Double> probes(LocalCluster cluster) {
    return PROPOSERS.stream().map(name -> sent(cluster, name, "paxos::probe")).toList();
  }

  private static double sent(LocalCluster cluster, String node, String relation) {
    InetSocketAddress health = Objects.requireNonNull(cluster.processes().get(node)).health();
    return MetricsText.ask(health, METRICS_MILLIS_MAX)
        .sums("dedalus_messages_sent_total", "relation")
        .getOrDefault(relation, 0.0);
  }

  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      assertTrue(!Thread.currentThread().isInterrupted(), "the test has timed out");
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }
  }

  private static InetSocketAddress router(LocalCluster cluster, int number) {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), cluster.clientPorts().get(number));
  }

  private LocalOptions options() throws Exception {
    String text =
        Files.readString(StoreSteps.sample())
            .replace("{f: 1}", "{f: 1, retention: 1}")
            .replace("spec:\n", "spec:\n  access: {routers: {min: 2}}\n");
    ReadResult read = InputReader.read(Files.writeString(work.resolve("kv.yaml"), text), Map.of());
    Plan plan = PlanningOutcome.base(read, read.inputs().orElseThrow()).plan().orElseThrow();
    assertEquals(2, plan.routers());
    List<String> nodes = plan.placement().nodes().stream().map(PhysicalNode::name).toList();
    return LocalOptions.of(PlanJson.write(plan), nodes, plan.routers(), List.of())
        .keepingIn(work.resolve("nodes"))
        .restarting();
  }
}
