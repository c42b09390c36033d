package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.SimulatedCluster.GROW;
import static dev.dedalus.operator.simulation.SimulatedCluster.RESTART;
import static dev.dedalus.operator.simulation.SimulatedCluster.SERVERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.ShardedStore;
import dev.dedalus.operator.volumes.DeploymentIdentity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to volumes and to the status when users delete things. */
@Tag("tier-2")
class DataSafetyTest {
  private static final String DELETE = "durability: {whenDeleted: Delete}";

  private static void loseDisks(SimulatedCluster cluster, String servers) {
    cluster.delete(PersistentVolumeClaim.class, servers);
    cluster.delete(Pod.class, servers);
  }

  private static void deleteProtocol(SimulatedCluster cluster) {
    cluster.delete(ProtocolResource.class, "");
    cluster.run(5);
  }

  @Test
  void theLossOfAllDisksStallsUntilItIsAccepted() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    loseDisks(cluster, SERVERS);
    acceptLoss(cluster);
  }

  @Test
  void aLossThatOldPodsHaveHiddenStallsAfterTheirUpgrade() {
    SimulatedCluster cluster =
        new SimulatedCluster(
            Release.SIXTH, ShardedStore.withPods(ShardedStore.SMALL) + ", tls: {peers: Disabled}");
    cluster.servers.isFifthRelease = Release.SIXTH::runs;
    cluster.install(Release.CURRENT);
    cluster.awaitReason(ConditionType.Stalled, Reason.PodsTooOld);
    loseDisks(cluster, SERVERS);
    cluster.runAMinute();
    cluster.awaitReason(ConditionType.Degraded, Reason.DataLost);
    assertTrue(cluster.store.list(Pod.class).stream().allMatch(Release.SIXTH::runs));

    cluster.edit("hibernated: true");
    cluster.awaitReason(ConditionType.Hibernated, Reason.Hibernated);
    cluster.edit("hibernated: false");
    acceptLoss(cluster);
  }

  private static void acceptLoss(SimulatedCluster cluster) {
    cluster.runAMinute();
    String message = cluster.awaitReason(ConditionType.Stalled, Reason.DataLost);

    cluster.edit(
        "durability: {acceptDataLoss: ["
            + message.replaceAll(".* add (.*) to spec.*", "$1")
            + "]}");
    cluster.servers.forget();
    cluster.awaitReady();
    cluster.runAMinute();
    assertEquals(Optional.empty(), cluster.condition(ConditionType.Degraded));
  }

  @Test
  void oneLostDiskRecoversAndTwoAreALostQuorum() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    loseDisks(cluster, SERVERS + 0);
    cluster.awaitReady();
    loseDisks(cluster, SERVERS + 1);
    loseDisks(cluster, SERVERS + 2);
    cluster.runAMinute();
    String message = cluster.awaitReason(ConditionType.Stalled, Reason.QuorumLost);
    assertTrue(message.contains("on 1 of 3 nodes") && message.contains("--from-survivor"), message);
  }

  @Test
  void volumesGoWithTheProtocolAndNotWithItsStatefulSets() {
    SimulatedCluster cluster = new SimulatedCluster(DELETE);
    List<String> claims = cluster.uids(PersistentVolumeClaim.class, SERVERS);
    cluster.delete(StatefulSet.class, "");
    cluster.awaitReady();
    assertEquals(claims, cluster.uids(PersistentVolumeClaim.class, SERVERS));
    deleteProtocol(cluster);
    assertEquals(List.of(), cluster.claims());
  }

  @ParameterizedTest
  @ValueSource(strings = {"hibernated: true", "paused: true", "parameters: {unknown: 1}"})
  void retainAlwaysApplies(String state) {
    SimulatedCluster cluster = new SimulatedCluster(DELETE);
    cluster.edit(state);
    cluster.run(4);
    cluster.edit("durability: {whenDeleted: Retain}");
    cluster.reconcile();
    deleteProtocol(cluster);
    assertEquals(3, cluster.claims().size());
  }

  @Test
  void noPodStopsWhileItsClaimIsTerminatingAndAMigrationSavesTheData() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    List<String> pods = cluster.uids(Pod.class, SERVERS);
    cluster.delete(PersistentVolumeClaim.class, SERVERS);
    cluster.reconcile();
    assertTrue(
        cluster
            .condition(ConditionType.Degraded)
            .orElseThrow()
            .message()
            .matches(".*kubectl dedalus backup \\S+ -n test .*"));

    for (String edit : List.of(RESTART, "hibernated: true", "hibernated: false")) {
      cluster.edit(edit);
      cluster.run(5);
      cluster.awaitReason(ConditionType.Stalled, Reason.VolumeTerminating);
      assertFalse(cluster.controllers.evict(cluster.pod(SERVERS + "0-0")));
    }
    assertEquals(pods, cluster.uids(Pod.class, SERVERS));
    cluster.edit(GROW);
    cluster.awaitReady();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUpdateThatTheControllerHasNotSeenPausesForADeletedClaim(boolean deletesPlan) {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    cluster.edit(RESTART);
    cluster.reconcile();
    List<String> pods = cluster.uids(Pod.class, SERVERS);
    cluster.delete(PersistentVolumeClaim.class, SERVERS);
    if (deletesPlan) {
      cluster.delete(PlanResource.class, "");
    }
    cluster.run(5);
    assertEquals(pods, cluster.uids(Pod.class, SERVERS));
  }

  @Test
  void aRollingUpdatePausesBetweenPartitions() {
    SimulatedCluster cluster = new SimulatedCluster(GROW);
    List<String> last = cluster.uids(Pod.class, SERVERS + "0-0");
    cluster.edit(RESTART);
    cluster.run(1);
    cluster.delete(PersistentVolumeClaim.class, SERVERS + "0-0");
    cluster.runAMinute();
    assertEquals(last, cluster.uids(Pod.class, SERVERS + "0-0"));
  }

  @Test
  void aMigrationProtectsItsCopyAndCommitsOnlyToLastingVolumes() {
    SimulatedCluster cluster = new SimulatedCluster(DELETE);
    List<String> old = cluster.uids(PersistentVolumeClaim.class, SERVERS);
    cluster.edit(GROW);
    cluster.await(() -> !cluster.uids(PodDisruptionBudget.class, "loading").isEmpty());
    Pod loading =
        cluster.store.list(Pod.class).stream()
            .filter(pod -> Controllers.claimOf(pod).isPresent() && Controllers.ordinal(pod) == 1)
            .findFirst()
            .orElseThrow();
    assertFalse(cluster.controllers.evict(loading));

    cluster.delete(PersistentVolumeClaim.class, ObjectStore.name(loading));
    cluster.awaitReady();
    cluster.run(5);
    assertTrue(Collections.disjoint(old, cluster.uids(PersistentVolumeClaim.class, SERVERS)));
    assertEquals(List.of(), cluster.uids(PodDisruptionBudget.class, "loading"));
  }

  @Test
  void aDeletedVolumeRecordHidesNoLoss() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    cluster.edit("hibernated: true");
    cluster.awaitReason(ConditionType.Hibernated, Reason.Hibernated);
    cluster.delete(ConfigMap.class, "");
    cluster.delete(PersistentVolumeClaim.class, "");
    assertTrue(
        cluster
            .awaitReason(ConditionType.Hibernated, Reason.Hibernated)
            .endsWith("lost their volumes"));
    cluster.edit("hibernated: false");
    cluster.runAMinute();
    cluster.awaitReason(ConditionType.Stalled, Reason.DataLost);
  }

  @Test
  void noNodeStartsEmptyWhileBothItsRecordAndTheOperatorAreMissing() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    cluster.delete(ConfigMap.class, "-data-");
    loseDisks(cluster, SERVERS);
    for (int step = 0; step < 5; step++) {
      cluster.runWithoutOperator();
    }
    cluster.runAMinute();
    cluster.awaitReason(ConditionType.Stalled, Reason.DataLost);
  }

  @Test
  void theOldVolumesStayIfTheNewOnesAreLostJustAfterTheCommit() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    List<String> old = cluster.uids(PersistentVolumeClaim.class, SERVERS);
    String plan = cluster.protocol().getStatus().activePlan();
    cluster.edit(GROW);
    cluster.await(() -> !Objects.equals(plan, cluster.protocol().getStatus().activePlan()));
    for (Pod pod : cluster.store.list(Pod.class)) {
      Controllers.claimOf(pod)
          .flatMap(name -> cluster.store.find(PersistentVolumeClaim.class, name))
          .filter(claim -> !old.contains(claim.getMetadata().getUid()))
          .ifPresent(claim -> {
            cluster.delete(claim, DeletionPropagation.BACKGROUND);
            cluster.delete(pod, DeletionPropagation.BACKGROUND);
          });
    }
    cluster.runAMinute();
    cluster.awaitReason(ConditionType.Stalled, Reason.DataLost);
    assertTrue(cluster.uids(PersistentVolumeClaim.class, SERVERS).containsAll(old));
  }

  @Test
  void aDeletedPlanReleasesNoHeldRestart() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    List<String> pods = cluster.uids(Pod.class, SERVERS);
    cluster.delete(PersistentVolumeClaim.class, SERVERS);
    cluster.edit(RESTART);
    cluster.run(5);
    cluster.delete(PlanResource.class, "");
    cluster.run(5);
    assertEquals(pods, cluster.uids(Pod.class, SERVERS));
  }

  @Test
  void aMountedClaimThatTheOperatorCannotSeeIsNoLoss() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    cluster.store.remove(cluster.claims().getFirst());
    cluster.reconcile();
    assertTrue(cluster.condition(ConditionType.Ready).isPresent());
  }

  @Test
  void theIdentityStaysWithTheData() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    JsonNode spec = cluster.protocol().getSpec().deepCopy();
    // Without their record, volumes are otherwise taken for those of release 2.
    spec.withObjectProperty("program").put("libraryRevision", LibraryRevision.LATEST.number());
    Set<String> first = Set.of(cluster.protocol().getMetadata().getUid());
    for (Class<? extends HasMetadata> deleted :
        List.of(Pod.class, ConfigMap.class, PersistentVolumeClaim.class)) {
      assertEquals(first, identities(cluster));
      deleteProtocol(cluster);
      cluster.delete(deleted, "");
      cluster.servers.forget();
      cluster.create(spec);
      cluster.awaitReady();
    }
    assertEquals(Set.of(cluster.protocol().getMetadata().getUid()), identities(cluster));
  }

  @Test
  void theClaimsOfAnEarlierOperatorGetTheIdentity() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putObject("annotations").putNull(DeploymentIdentity.ANNOTATION);
    cluster.claims().forEach(claim -> cluster.store.merge(claim, patch));
    cluster.reconcile();
    assertEquals(
        identities(cluster),
        cluster.claims().stream()
            .map(claim -> claim.getMetadata().getAnnotations().get(DeploymentIdentity.ANNOTATION))
            .collect(Collectors.toSet()));
  }

  @ParameterizedTest
  @CsvSource({"Not_An_Id, lowercase letters", "another, ready pods belong to deployment"})
  void aWrongIdentityRestartsNoPodAndIsNotRecorded(String identity, String cause) {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    Set<String> own = identities(cluster);
    List<String> pods = cluster.uids(Pod.class, "");
    annotate(cluster, identity);
    assertTrue(cluster.awaitReason(ConditionType.Stalled, Reason.SpecInvalid).contains(cause));
    cluster.settle();
    assertEquals(pods, cluster.uids(Pod.class, ""));

    annotate(cluster, null);
    cluster.settle();
    assertEquals(Optional.empty(), cluster.condition(ConditionType.Stalled));
    assertEquals(own, identities(cluster));
  }

  @Test
  void theAnnotationSetsTheIdentityOfStoppedPods() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    cluster.edit("hibernated: true");
    cluster.await(() -> cluster.uids(Pod.class, "").isEmpty());
    annotate(cluster, "another");
    cluster.edit("hibernated: false");
    cluster.awaitReady();
    assertEquals(Set.of("another"), identities(cluster));
  }

  private static void annotate(SimulatedCluster cluster, @Nullable String identity) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("metadata")
        .putObject("annotations")
        .put(DeploymentIdentity.ANNOTATION, identity);
    cluster.store.merge(cluster.protocol(), patch);
  }

  private static Set<String> identities(SimulatedCluster cluster) {
    return cluster.store.list(Pod.class).stream()
        .map(pod -> pod.getMetadata().getAnnotations().get(DeploymentIdentity.ANNOTATION))
        .collect(Collectors.toSet());
  }
}
