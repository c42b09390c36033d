package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.SimulatedCluster.RESTART;
import static dev.dedalus.operator.simulation.SimulatedCluster.SERVERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.ShardedStore;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The status and voluntary restarts under network partitions and updates. */
@Tag("tier-2")
class AvailabilityTest {
  private final SimulatedCluster cluster = new SimulatedCluster("{}");

  @Test
  void onlyTheIsolatedServerRestartsOrIsEvicted() {
    List<String> before = cluster.uids(Pod.class, SERVERS);
    cluster.isolate(2);
    assertTrue(
        cluster
            .awaitReason(ConditionType.Degraded, Reason.PodsIsolated)
            .startsWith(SERVERS + "2-0 cannot"));
    assertFalse(cluster.controllers.evict(cluster.pod(SERVERS + "0-0")));

    cluster.edit(RESTART);
    cluster.runAMinute();
    List<String> after = cluster.uids(Pod.class, SERVERS);
    assertEquals(before.subList(0, 2), after.subList(0, 2));
    assertNotEquals(before.getLast(), after.getLast());
    assertTrue(cluster.controllers.evict(cluster.pod(SERVERS + "2-0")));

    cluster.servers.isolated.clear();
    cluster.awaitReady();
    assertTrue(Collections.disjoint(before, cluster.uids(Pod.class, SERVERS)));
  }

  @Test
  void withoutAQuorumOnlyADeletedPodIsUpdated() {
    List<String> before = cluster.uids(Pod.class, SERVERS);
    cluster.isolate(0);
    cluster.isolate(1);
    cluster.awaitReason(ConditionType.Degraded, Reason.QuorumUnreachable);
    assertEquals(Optional.empty(), cluster.condition(ConditionType.Ready));
    cluster.edit(RESTART);
    cluster.runAMinute();
    assertFalse(cluster.controllers.evict(cluster.pod(SERVERS + "2-0")));
    assertEquals(before, cluster.uids(Pod.class, SERVERS));

    cluster.delete(Pod.class, SERVERS + 0);
    cluster.run(3);
    assertTrue(cluster.pod(SERVERS + "0-0").getMetadata().getAnnotations().containsKey("restart"));
  }

  @Test
  void aShortCutDoesNotChangeTheStatus() {
    cluster.runAMinute();
    String version = cluster.protocol().getMetadata().getResourceVersion();
    cluster.isolate(0);
    cluster.run(2);
    cluster.servers.isolated.clear();
    cluster.runAMinute();
    assertEquals(version, cluster.protocol().getMetadata().getResourceVersion());
  }

  @Test
  void aSecondRouterServesWhileTheLoneOneRestarts() {
    cluster.edit(RESTART);
    cluster.await(() -> {
      assertTrue(
          cluster.store.list(Pod.class).stream()
              .anyMatch(
                  pod -> ObjectStore.name(pod).contains("router") && Readiness.isPodReady(pod)));
      return cluster.condition(ConditionType.Ready).isPresent();
    });
    assertEquals(1, cluster.uids(Pod.class, "router").size());
    assertTrue(cluster.pod("store-router-0").getMetadata().getAnnotations().containsKey("restart"));
  }

  @Test
  void theStatusNamesFallbacksAndIgnoredLabels() {
    assertEquals("all 4 pods are ready", cluster.awaitReason(ConditionType.Ready, Reason.AllReady));
    SimulatedCluster silent =
        new SimulatedCluster(
            Release.SILENT,
            ShardedStore.withPods(ShardedStore.SMALL)
                + ", tls: {peers: Disabled},"
                + " pods: {podTemplate: {labels: {app.kubernetes.io/name: shop, app.kubernetes.io/instance: store}}}");
    assertTrue(
        silent.awaitReason(ConditionType.Ready, Reason.AllReady).contains("access to port 9400"));
    assertTrue(
        silent
            .awaitReason(ConditionType.PlanAccepted, Reason.Certified)
            .contains("sets app.kubernetes.io/name itself"));
  }

  @Test
  void aMigrationRespectsAMemoryLimitThatOnlyThePodsHave() {
    cluster.servers.memoryNeededBytes = 7L << 30;
    cluster
        .store
        .list(Pod.class)
        .forEach(pod ->
            pod.getSpec()
                .getContainers()
                .getFirst()
                .getResources()
                .getLimits()
                .put("memory", new Quantity("8Gi")));
    cluster.edit(SimulatedCluster.GROW);
    assertTrue(
        cluster
            .awaitReason(ConditionType.Stalled, Reason.MemoryTooSmall)
            .contains("gives it 512Mi"));
  }

  @Test
  void hostAutoscalersLeaveTheOnlyCopyOfEphemeralStateAlone() {
    BooleanSupplier isProtected =
        () ->
            cluster.store.list(Pod.class).stream()
                .anyMatch(pod ->
                    pod.getMetadata().getAnnotations().containsKey("karpenter.sh/do-not-disrupt"));
    assertFalse(isProtected.getAsBoolean());
    cluster.edit(ShardedStore.PROGRAM.replace(" survives 1", ""));
    cluster.edit("{durability: {mode: Ephemeral}, plan: {switch: Recreate}}");
    cluster.await(isProtected);
  }
}
