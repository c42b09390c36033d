package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The packaged operator, with the JVM options of its image, makes 50 plans and migrates a store of
 * real processes 10 times. Its resident memory must level off well below the chart's limit.
 */
@Tag("slow-operator")
@NeedsCluster
@EnabledOnOs(value = OS.LINUX, disabledReason = "it reads /proc and uses many loopback addresses")
@Isolated("it keeps both cores busy, and other tests would time out")
class OperatorMemoryIT {
  private static final String NAMESPACE = "memory";
  private static final int LIMIT_MEBIBYTES = 512;
  private static final int ROUNDS = 10;
  private static final int PLANS_PER_ROUND = 5;

  /** Allows for the JIT compiler's work, and for one step in the size of the heap. */
  private static final int GROWTH_MEBIBYTES_MAX = 32;

  private static final Duration STEP_MAX = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(500);

  /** Each version has another rule, so the operator migrates to it. */
  private static String storeSpec(int version) {
    return """
    goals: {maxPods: 2}
    program:
      inline: |
        program shop;
        request put(id: int, key: string) -> stored;
        reply stored(id: int);
        component store {
          table items(key: string);
          items(k)     :- put(_, _, k), k != "version %d".
          stored@c(id) :~ put(c, id, _).
        }
    """
        .formatted(version);
  }

  /** These plans are never approved, so they need no pods. The payload makes each search new. */
  private static String proposalSpec(String library, int payloadBytes, int pods) {
    return """
    program: {library: %s}
    workload: {requests: [{name: put, share: 1, payloadBytes: %d}]}
    goals: {maxPods: %d}
    plan: {approval: Manual}
    """
        .formatted(library, payloadBytes, pods);
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  void memoryLevelsOffBelowThreeQuartersOfTheLimit(TestCluster cluster) throws Exception {
    String values = Files.readString(Path.of("../helm/dedalus-operator/values.yaml"));
    assertTrue(values.contains("limits: {memory: " + LIMIT_MEBIBYTES + "Mi}"), "the chart's limit");
    try (var fixture = new OperatorFixture(cluster, NAMESPACE);
        var kubelet = new ProcessKubelet(fixture.client, NAMESPACE, directory);
        var proxy = new PortForwardProxy(OperatorFixture.config(cluster), kubelet::loopbackPort)) {
      fixture.stopOperator();
      Path kubeconfig = proxy.writeKubeconfig(cluster.kubeconfig(), directory.resolve("config"));
      Map<String, String> variables =
          Map.of("DEDALUS_LEASE_NAME", NAMESPACE, OperatorProcess.NAMESPACES, NAMESPACE);
      try (var operator =
          OperatorProcess.startAsInPod(kubeconfig, NAMESPACE, LIMIT_MEBIBYTES, variables)) {
        List<Long> resident = new Workload(fixture, kubelet, operator).run();
        long peak = operator.peakMebibytes();
        String figures = "MiB after each round: " + resident + ", at the peak: " + peak;
        System.err.println(figures);
        assertTrue(Collections.max(resident) < LIMIT_MEBIBYTES * 3 / 4, figures);
        assertTrue(peak < LIMIT_MEBIBYTES, figures);
        long firstHalf = Collections.max(resident.subList(0, ROUNDS / 2));
        // A single sample can include the working memory of the JIT compiler.
        long end = Collections.min(resident.subList(ROUNDS - 3, ROUNDS));
        assertTrue(end <= firstHalf + GROWTH_MEBIBYTES_MAX, figures);
      }
    }
  }

  private record Workload(
      OperatorFixture fixture, ProcessKubelet kubelet, OperatorProcess operator) {
    /** Returns the operator's resident memory after each round, in MiB. */
    List<Long> run() throws Exception {
      List<Long> resident = new ArrayList<>();
      String active = runStore(0);
      for (int round = 1; round <= ROUNDS; round++) {
        for (int plan = 0; plan < PLANS_PER_ROUND; plan++) {
          propose(plan == 0 ? "raft" : "quorum-write", round, 8 + plan);
        }
        String migrated = runStore(round);
        assertNotEquals(active, migrated);
        assertTrue(fixture.plan(migrated).getSpec().wasMigrated(), migrated);
        active = migrated;
        assertTrue(operator.get("/q/metrics").contains("dedalus_operator"));
        resident.add(operator.residentMebibytes());
      }
      return resident;
    }

    private String runStore(int version) throws IOException {
      ProtocolStatus status =
          change(
              "store",
              storeSpec(version),
              now -> now.trueCondition(ConditionType.Ready).isPresent());
      assertNull(status.lastDataLoss());
      return String.valueOf(status.activePlan());
    }

    private void propose(String library, int payloadBytes, int pods) throws IOException {
      change(
          "proposal",
          proposalSpec(library, payloadBytes, pods),
          now ->
              now.trueCondition(ConditionType.Reconciling)
                  .filter(one -> one.reason().equals(Reason.WaitingForApproval.name()))
                  .isPresent());
    }

    private ProtocolStatus change(String name, String spec, Predicate<ProtocolStatus> isDone)
        throws IOException {
      long generation = fixture.apply(name, spec).getMetadata().getGeneration();
      long deadline = System.nanoTime() + STEP_MAX.toNanos();
      while (true) {
        assertTrue(operator.isAlive(), operator::log);
        kubelet.sync();
        ProtocolResource protocol = fixture.protocol(name);
        ProtocolStatus status = protocol.getStatus();
        if (status.observedGeneration() == generation && isDone.test(status)) {
          return status;
        }
        assertTrue(status.trueCondition(ConditionType.Stalled).isEmpty(), status::toString);
        assertTrue(System.nanoTime() - deadline < 0, status::toString);
        LockSupport.parkNanos(POLL.toNanos());
      }
    }
  }
}
