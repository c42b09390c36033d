package dev.dedalus.operator;

import static dev.dedalus.operator.VolumeFixture.NAME;
import static dev.dedalus.operator.VolumeFixture.assertContains;
import static dev.dedalus.operator.VolumeFixture.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.plan.PlanSearch;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A protocol that is deleted and created again finds its data, or does not start. */
@NeedsCluster
@Execution(ExecutionMode.CONCURRENT)
class RetainedVolumesIT {
  private VolumeFixture volumes;
  private OperatorFixture operator;

  @BeforeEach
  void start(TestCluster cluster) {
    volumes = new VolumeFixture(cluster, "retained");
    operator = volumes.operator;
  }

  @AfterEach
  void stop() {
    volumes.close();
  }

  private static final String RESTORE = "restore: {backup: b0123456789a}\n";

  /** Creates the protocol again, and lets nodes that have their state get ready. */
  private void resume(String spec, String plan) {
    String uid = operator.apply(NAME, spec).getMetadata().getUid();
    volumes.await(
        StatefulSet.class,
        sets ->
            sets.stream()
                .anyMatch(
                    set -> set.getMetadata().getOwnerReferences().getFirst().getUid().equals(uid)));
    ProtocolResource started =
        operator.await(NAME, protocol -> protocol.getStatus().activePlan() != null);
    assertEquals(plan, started.getStatus().activePlan());
    int pods = operator.plan(plan).getSpec().current().predicted().pods();
    volumes.await(Pod.class, all -> all.size() >= pods);
    FakeKubelet.release(operator, String.valueOf(operator.plan(plan).getSpec().move()));
  }

  @Test
  void aMigratedProtocolFindsItsVolumes() {
    volumes.run(spec(6, ""));
    String migrated = volumes.run(spec(8, ""));
    Map<String, String> claims = VolumeFixture.uids(volumes.claims());
    volumes.deleteProtocol();

    resume(spec(8, ""), migrated);

    assertEquals(migrated, operator.makeReady(NAME).getStatus().activePlan());
    assertEquals(claims.keySet(), volumes.mountedClaims());
    assertEquals(claims, VolumeFixture.uids(volumes.claims()));
    assertEquals(1, volumes.records().size());
    assertTrue(VolumeFixture.uids(volumes.list(ConfigMap.class)).containsKey(migrated + "-moved"));
  }

  @Test
  @Tag("slow-operator")
  void withOtherGoalsTheRecordedPlanRunsFirstAndMigrates() {
    String first = volumes.run(spec(6, ""));
    operator.stopOperator();
    FailingStateTransfer transfer = volumes.useTransfer(FailingStateTransfer.Stage.STARTED, 0);
    operator.startOperator();
    // Applied at once, while the garbage collector still deletes the old objects.
    operator.client.resource(operator.protocol(NAME)).delete();

    resume(spec(8, ""), first);

    assertNotEquals(first, volumes.run(spec(8, "")));
    assertEquals(
        List.of("prepare", "hand", "release"), transfer.calls.stream().distinct().toList());
  }

  @Test
  @Tag("slow-operator")
  void deletedBeforeTheCommitItContinuesOnTheOldVolumes() throws Exception {
    String first = volumes.run(spec(6, ""));
    Set<String> claims = volumes.mountedClaims();
    deleteAt(FailingStateTransfer.Stage.HANDING);

    resume(spec(6, ""), first);

    operator.makeReady(NAME);
    assertEquals(claims, volumes.mountedClaims());
  }

  @Test
  @Tag("slow-operator")
  void deletedAfterTheCommitItContinuesOnTheNewVolumes() throws Exception {
    String first = volumes.run(spec(6, ""));
    Map<String, String> old = VolumeFixture.uids(volumes.claims());
    String committed = deleteAt(FailingStateTransfer.Stage.COMMITTED);
    assertNotEquals(first, committed);
    Map<String, String> claims = new TreeMap<>(VolumeFixture.uids(volumes.claims()));
    claims.keySet().removeAll(old.keySet());

    resume(spec(8, ""), committed);

    operator.makeReady(NAME);
    assertEquals(claims.keySet(), volumes.mountedClaims());
    assertTrue(VolumeFixture.uids(volumes.claims()).entrySet().containsAll(claims.entrySet()));
  }

  /** Deletes the protocol at a stage of a migration, and returns the plan that was active. */
  private String deleteAt(FailingStateTransfer.Stage stage) throws Exception {
    operator.stopOperator();
    FailingStateTransfer transfer = volumes.useTransfer(stage, 1);
    operator.startOperator();
    operator.apply(NAME, spec(8, ""));
    try (var _ = FakeKubelet.of(operator, NAME)) {
      operator.await(NAME, transfer.reached);
    }
    operator.stopOperator();
    volumes.bindAll();
    String active = volumes.active();
    volumes.deleteProtocol();
    volumes.useTransfer(stage, 0);
    operator.startOperator();
    return active;
  }

  @Test
  @Tag("slow-operator")
  void deletedVolumesLeaveNothingInTheWay() {
    volumes.run(spec(6, "durability: {whenDeleted: Delete}"));
    volumes.deleteProtocol();
    volumes.await(PersistentVolumeClaim.class, List::isEmpty);
    volumes.await(ConfigMap.class, List::isEmpty);

    String plan = volumes.run(spec(8, ""));
    assertNull(operator.plan(plan).getSpec().move());

    volumes.deleteProtocol();
    volumes.deleteClaims();
    assertNull(operator.plan(volumes.run(spec(6, ""))).getSpec().move());
    assertEquals(List.of(), operator.events(NAME, "ClaimReplaced"));
  }

  @Test
  @Tag("slow-operator")
  void volumesWithoutARecordAreAdoptedOnlyByTheirOwnPlan() {
    restartWith(PlanCache::planFirstRevision);
    String plan = volumes.run(spec(6, ""));
    Set<String> claims = volumes.mountedClaims();
    volumes.deleteProtocol();
    volumes.deleteRecords();
    restartWith(PlanCache::plan);

    operator.apply(NAME, spec(8, ""));
    assertContains(
        volumes.await(ConditionType.Stalled, Reason.VolumeConflict), claims.toArray(String[]::new));
    assertEquals(List.of(), volumes.list(StatefulSet.class));

    operator.apply(NAME, spec(6, ""));
    volumes.awaitRecordEntry("started.replica-0-0");
    assertEquals(plan, operator.makeReady(NAME).getStatus().activePlan());
    assertEquals(claims, volumes.mountedClaims());
  }

  @Test
  @Tag("slow-operator")
  void migratedVolumesWithoutARecordAreAdoptedOnRequest() {
    restartWith(PlanCache::planFirstRevision);
    volumes.run(spec(6, ""));
    String plan = volumes.run(spec(8, ""));
    String move = String.valueOf(operator.plan(plan).getSpec().move());
    Set<String> claims = volumes.mountedClaims();
    volumes.deleteProtocol();
    volumes.deleteRecords();
    restartWith(PlanCache::plan);
    operator.apply(NAME, spec(8, ""));
    assertContains(
        volumes.await(ConditionType.Stalled, Reason.VolumeConflict),
        "data-" + move,
        "dedalus.dev/adopt-volumes");

    operator.stopOperator();
    operator
        .client
        .resource(operator.protocol(NAME))
        .accept(one ->
            one.getMetadata().getAnnotations().put("dedalus.dev/adopt-volumes", "data-" + move));
    operator.startOperator();

    resume(spec(8, ""), plan);
    operator.makeReady(NAME);
    assertEquals(claims, volumes.mountedClaims());
  }

  /** The operator starts no upgrade, so that an adopted plan stays. */
  private void restartWith(PlanSearch search) {
    operator.stopOperator();
    operator.search = search;
    operator.concurrentUpgrades = 0;
    operator.startOperator();
  }

  @Test
  @Tag("slow-operator")
  void afterARecreateOnlyTheNewVolumesAreUsed() throws Exception {
    volumes.run(spec(6, ""));
    String other = "program: {library: twopc}\nplan: {switch: Recreate}\n";
    String recreated = volumes.run(other);
    Set<String> claims = volumes.mountedClaims();
    operator.awaitEvent("VolumesAbandoned", "store-replica-0-0");
    volumes.deleteProtocol();
    resume(other, recreated);
    assertEquals(claims, volumes.mountedClaims());

    volumes.deleteProtocol();
    volumes.claims().stream()
        .filter(claim -> claims.contains(VolumeFixture.name(claim)))
        .forEach(claim -> operator.client.resource(claim).delete());
    operator.apply(NAME, spec(6, ""));

    assertContains(
        volumes.await(ConditionType.Stalled, Reason.VolumeConflict), "outdated", "replica-0-0");
  }

  @Test
  @Tag("slow-operator")
  void aRestoreOverOtherDataIsRefusedUntilTheClaimsAreDeleted() {
    volumes.run(spec(6, ""));
    String[] claims = volumes.mountedClaims().toArray(String[]::new);
    Map<String, String> pods = volumes.podUids();
    operator.apply(NAME, spec(6, RESTORE));
    assertContains(volumes.await(ConditionType.Stalled, Reason.VolumeConflict), claims);
    assertEquals(pods, volumes.podUids());

    volumes.deleteProtocol();
    operator.apply(NAME, spec(6, RESTORE));
    assertContains(volumes.await(ConditionType.Stalled, Reason.VolumeConflict), claims);
    assertEquals(List.of(), volumes.list(StatefulSet.class));

    volumes.claims().forEach(claim -> operator.client.resource(claim).delete());
    volumes.await(Pod.class, all -> all.size() == 6);
    assertNull(restoreRecord());
    assertFalse(volumes.records().getFirst().getData().containsKey("started.replica-0-0"));
  }

  @Test
  @Tag("slow-operator")
  void aRestoredProtocolThatIsCreatedAgainDoesNotWaitForItsBackup() {
    String plan = volumes.run(spec(6, RESTORE));
    volumes.awaitRecordEntry("started.replica-0-0");
    volumes.deleteProtocol();

    resume(spec(6, RESTORE), plan);

    ConfigMap record = Objects.requireNonNull(restoreRecord());
    assertEquals(Map.of(Restore.BACKUP, "b0123456789a"), record.getData());
  }

  private @Nullable ConfigMap restoreRecord() {
    String name = Restore.record(NAME, operator.protocol(NAME).getMetadata().getUid());
    return operator.client.configMaps().inNamespace(operator.namespace).withName(name).get();
  }

  @Test
  @Tag("slow-operator")
  void claimsThatTheirStatefulSetsOwnAreCorrectedWithoutARestart() {
    volumes.run(spec(6, "durability: {whenDeleted: Delete}"));
    Map<String, String> pods = volumes.podUids();
    Map<String, String> claims = VolumeFixture.uids(volumes.claims());
    operator.stopOperator();
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    volumes
        .claims()
        .forEach(claim ->
            operator
                .client
                .resource(claim)
                .patch(merge, "{\"metadata\": {\"ownerReferences\": null}}"));
    volumes
        .list(StatefulSet.class)
        .forEach(set ->
            operator
                .client
                .resource(set)
                .patch(
                    merge,
                    """
                    {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}}
                    """));
    awaitClaimOwner("StatefulSet");

    operator.startOperator();
    awaitClaimOwner("DedalusProtocol");
    operator.makeReady(NAME);
    assertEquals(pods, volumes.podUids());

    volumes.list(StatefulSet.class).forEach(set -> operator.client.resource(set).delete());
    volumes.await(
        Pod.class,
        now ->
            now.size() == pods.size()
                && Collections.disjoint(pods.values(), VolumeFixture.uids(now).values()));
    assertEquals(claims, VolumeFixture.uids(volumes.claims()));
  }

  private void awaitClaimOwner(String kind) {
    volumes.await(
        PersistentVolumeClaim.class,
        claims ->
            claims.stream()
                .allMatch(claim ->
                    claim.getMetadata().getOwnerReferences().stream()
                        .map(OwnerReference::getKind)
                        .toList()
                        .equals(List.of(kind))));
  }
}
