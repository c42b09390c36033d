package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.SimulatedCluster.STEPS_PER_MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.dedalus.crds.resource.PackedPlan;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.PlanCache;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.ShardedStore;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.operator.plan.UnsafePlan;
import dev.dedalus.operator.upgrade.UpgradeRequest;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a protocol of an earlier release does when only the operator is upgraded. */
@Tag("tier-2")
class UpgradeTest {
  private static final String STORE = ShardedStore.withPods(ShardedStore.SMALL);
  private static final String WRITES = "program: {library: quorum-write}, goals: {maxPods: 6}";
  private static final String EPHEMERAL = ", durability: {mode: Ephemeral}";
  private static final Release FIRST_LIBRARY =
      Release.SIXTH.withSearch(PlanCache::planFirstRevision);

  private SimulatedCluster cluster;
  private String plan = "";
  private List<String> pods = List.of();

  @SuppressWarnings("NullAway.Init") // each test deploys its own cluster
  UpgradeTest() {}

  /** Runs a spec, and leaves its objects as an operator with this library revision would. */
  private void deploy(Release release, int revision, String spec) {
    cluster = new SimulatedCluster(release, spec + ", tls: {peers: Disabled}");
    cluster.settle();
    plan = Objects.requireNonNull(status().activePlan());
    pods = cluster.uids(Pod.class, "");
    for (PlanResource stored : cluster.store.list(PlanResource.class)) {
      String inputs =
          PlanObject.inputs(stored)
              .replaceFirst("^r\\d+-", revision == 1 ? "" : "r" + revision + "-");
      stored.getMetadata().getAnnotations().put(PlanObject.INPUTS, inputs);
    }
    cluster
        .protocol()
        .setStatus(
            status()
                .withConditions(
                    status().conditions().stream()
                        .filter(one -> !one.type().equals(ConditionType.UpToDate.name()))
                        .toList()));
  }

  private ProtocolStatus status() {
    return cluster.protocol().getStatus();
  }

  private String await(Reason reason) {
    cluster.await(() -> upToDate().reason().equals(reason.name()));
    return upToDate().message();
  }

  private Condition upToDate() {
    return status().condition(ConditionType.UpToDate).orElseThrow();
  }

  private void assertUntouched(Reason reason) {
    cluster.runAMinute();
    assertEquals(reason.name(), upToDate().reason(), upToDate().message());
    assertEquals(pods, cluster.uids(Pod.class, ""));
    assertEquals(plan, status().activePlan());
  }

  private void awaitCurrent(Release release) {
    await(Reason.Current);
    cluster.awaitReady();
    assertTrue(cluster.store.list(Pod.class).stream().allMatch(release::runs));
    assertEquals(LibraryRevision.LATEST.number(), effective().libraryRevision());
    assertNull(effective().availableLibraryRevision());
  }

  private ProtocolStatus.Effective effective() {
    return Objects.requireNonNull(status().effective());
  }

  private void request(Release release) {
    request(UpgradeRequest.START, release);
  }

  private void request(UpgradeRequest request, Release release) {
    cluster
        .store
        .put(cluster.protocol())
        .getMetadata()
        .setAnnotations(Map.of(request.annotation(), release.image()));
  }

  private void addOtherProtocol(Reason reason) {
    ProtocolResource other = new ProtocolResource();
    other.getMetadata().setUid("other-" + cluster.otherProtocols().size());
    other.setStatus(
        ProtocolStatus.NONE.withConditions(
            List.of(
                new Condition(
                    ConditionType.UpToDate.name(),
                    "False",
                    1,
                    "2027-01-01T00:00:00Z",
                    reason.name(),
                    ""))));
    cluster.otherProtocols().add(other);
  }

  @Test
  void keepDoesNotProtectTheSixthReleaseAndAnUnchangedProgramDoesNotMigrate() {
    deploy(Release.SIXTH, 6, STORE + ", plan: {nodeImage: Keep}");
    cluster.install(Release.CURRENT);
    await(Reason.Upgrading);
    cluster.await(() -> {
      assertTrue(cluster.servers.isReadable());
      return upToDate().isTrue();
    });
    awaitCurrent(Release.CURRENT);
    assertEquals(plan, status().activePlan());
    assertEquals(1, cluster.store.list(PlanResource.class).size());
  }

  @Test
  void keepProtectsASafeImageUntilItIsDropped() {
    deploy(Release.CURRENT, 7, STORE + ", plan: {nodeImage: Keep}");
    Release next = Release.of("node:next");
    cluster.install(next);
    assertUntouched(Reason.Current);
    cluster.edit("plan: null");
    await(Reason.Upgrading);
    awaitCurrent(next);
  }

  @Test
  void aPausedProtocolWaits() {
    deploy(Release.SIXTH, 6, STORE);
    cluster.edit("paused: true");
    cluster.install(Release.CURRENT);
    assertUntouched(Reason.UpgradeQueued);
    cluster.edit("paused: false");
    awaitCurrent(Release.CURRENT);
  }

  @Test
  void onlyTwoProtocolsUpgradeAtOnceAndABlockedOneDoesNotCount() {
    deploy(Release.SIXTH, 6, STORE);
    Stream.of(Reason.Upgrading, Reason.UpgradeBlocked, Reason.StateInMemory, Reason.Upgrading)
        .forEach(this::addOtherProtocol);
    cluster.install(Release.CURRENT);
    assertUntouched(Reason.UpgradeQueued);
    assertTrue(cluster.condition(ConditionType.Ready).isPresent());
    cluster.otherProtocols().removeLast();
    awaitCurrent(Release.CURRENT);
  }

  @Test
  void aRefusedGoalDelaysOnlyAnUpgradeThatInterruptsRequests() {
    deploy(Release.SIXTH, 6, STORE);
    cluster.edit("goals: {throughput: 100000000}");
    cluster.install(Release.CURRENT);
    cluster.await(() -> cluster.store.list(Pod.class).stream().allMatch(Release.CURRENT::runs));

    deploy(Release.SIXTH, 6, STORE.replace(" survives 1", ""));
    cluster.edit("goals: {throughput: 100000000}");
    cluster.install(Release.CURRENT);
    assertUntouched(Reason.UpgradeQueued);
    cluster.edit("goals: {throughput: null}");
    awaitCurrent(Release.CURRENT);
  }

  @Test
  void aHaltedUpgradeHoldsUpOthersUntilAUserAsks() {
    deploy(Release.SIXTH, 6, STORE);
    addOtherProtocol(Reason.UpgradeHalted);
    cluster.install(Release.CURRENT);
    assertUntouched(Reason.UpgradeQueued);
    request(Release.SIXTH);
    assertUntouched(Reason.UpgradeQueued);
    request(Release.CURRENT);
    awaitCurrent(Release.CURRENT);
  }

  @Test
  void aQueuedProtocolKeepsItsTemplatesUntilAUserEditsIt() {
    deploy(Release.SIXTH, 6, STORE);
    // An edit that keeps the generation stands for an operator that builds other templates.
    ((ObjectNode) cluster.protocol().getSpec()).putObject("logging").put("format", "Json");
    cluster.install(Release.CURRENT.withConcurrentUpgrades(0));
    assertUntouched(Reason.UpgradeQueued);

    cluster.edit(SimulatedCluster.RESTART);
    cluster.await(() -> Collections.disjoint(pods, cluster.uids(Pod.class, "")));
    assertTrue(cluster.store.list(Pod.class).stream().allMatch(Release.SIXTH::runs));
  }

  @Test
  void anImageThatDoesNotStartHaltsAndTheNextOneRepairsIt() {
    deploy(Release.SIXTH, 6, STORE);
    cluster.install(Release.BROKEN);
    cluster.run(4 * STEPS_PER_MINUTE);
    assertEquals(Reason.Upgrading.name(), upToDate().reason());
    assertTrue(await(Reason.UpgradeHalted).contains("has not been ready for 5 minutes"));
    assertTrue(cluster.servers.isReadable());

    cluster.install(Release.CURRENT.withConcurrentUpgrades(0));
    awaitCurrent(Release.CURRENT);
  }

  @ParameterizedTest
  @CsvSource({"node:99.0.0, UpgradeBlocked", "node:silent, UpgradeQueued"})
  void newerAndSilentPodsKeepTheirImage(String image, Reason reason) {
    deploy(Release.of(image), 6, STORE);
    cluster.install(Release.CURRENT);
    assertUntouched(reason);
    assertTrue(cluster.condition(ConditionType.Ready).isPresent());
  }

  @Test
  void podsOfTheFifthReleaseAreLeftAloneUntilTheyHibernate() {
    deploy(Release.SIXTH, 5, STORE);
    cluster.servers.isFifthRelease = Release.SIXTH::runs;
    cluster.install(Release.CURRENT);
    cluster.edit(SimulatedCluster.RESTART);
    request(Release.CURRENT);
    assertTrue(
        cluster.awaitReason(ConditionType.Stalled, Reason.PodsTooOld).contains("spec.hibernated"));
    assertUntouched(Reason.PodsTooOld);

    cluster.edit("hibernated: true");
    cluster.awaitReason(ConditionType.Hibernated, Reason.Hibernated);
    cluster.edit("hibernated: false");
    cluster.await(() -> {
      assertTrue(cluster.store.list(Pod.class).stream().allMatch(Release.CURRENT::runs));
      return cluster.condition(ConditionType.Ready).isPresent();
    });
    awaitCurrent(Release.CURRENT);
  }

  @Test
  void silentPodsOfAnEarlyPlanAreNeitherOldNorChanged() {
    deploy(Release.SILENT, 5, STORE);
    cluster.install(Release.CURRENT);
    cluster.edit(SimulatedCluster.RESTART);
    assertUntouched(Reason.UpgradeQueued);
    assertEquals(Optional.empty(), cluster.condition(ConditionType.Stalled));
  }

  @Test
  void anEarlierRevisionMigratesAlthoughTheManifestNamesIt() {
    deploy(FIRST_LIBRARY, 1, WRITES.replace("quorum-write", "quorum-write, libraryRevision: 1"));
    cluster.install(Release.CURRENT);
    await(Reason.Upgrading);
    assertEquals(1, effective().libraryRevision());
    assertEquals(LibraryRevision.LATEST.number(), effective().availableLibraryRevision());
    awaitCurrent(Release.CURRENT);
    assertNotEquals(plan, status().activePlan());
    assertNull(status().lastDataLoss());
  }

  @Test
  void anUpgradeAddsNoShardsButANewGoalDoes() {
    deploy(FIRST_LIBRARY, 1, "program: {library: chain}, goals: {maxPods: 14}");
    cluster.install(Release.CURRENT);
    awaitCurrent(Release.CURRENT);
    assertNotEquals(plan, status().activePlan());
    cluster.install(Release.CURRENT);
    cluster.settle();
    assertEquals(1, status().shards());

    cluster.edit("goals: {maxPods: 15}");
    cluster.await(() -> Objects.requireNonNull(status().shards()) > 1);
  }

  @Test
  void theImageDoesNotWaitForTheApprovalOfTheMigration() {
    deploy(FIRST_LIBRARY, 1, WRITES);
    cluster.edit("plan: {approval: Manual}");
    cluster.install(Release.CURRENT);
    assertTrue(await(Reason.UpgradeBlocked).contains("kubectl dedalus approve"));
    assertTrue(cluster.store.list(Pod.class).stream().allMatch(Release.CURRENT::runs));
    assertEquals(plan, status().activePlan());

    PlanResource proposed =
        cluster
            .store
            .find(PlanResource.class, Objects.requireNonNull(status().proposedPlan()))
            .orElseThrow();
    cluster.store.merge(
        proposed,
        JsonNodeFactory.instance
            .objectNode()
            .set("spec", JsonNodeFactory.instance.objectNode().put("approved", true)));
    awaitCurrent(Release.CURRENT);
  }

  @Test
  void tooFewPodsBlockOnlyTheMigration() {
    deploy(FIRST_LIBRARY, 1, "program: {library: kv}, goals: {maxPods: 8}");
    cluster.install(Release.CURRENT);
    String message = await(Reason.UpgradeBlocked);
    assertTrue(message.contains("9 pods"), message);
    assertTrue(cluster.store.list(Pod.class).stream().allMatch(Release.CURRENT::runs));
    cluster.awaitReady();

    cluster.edit("goals: {maxPods: 9}");
    awaitCurrent(Release.CURRENT);
  }

  @Test
  void anUnsafePlanIsReplaced() throws Exception {
    UnsafePlan unsafe = UnsafePlan.read();
    deploy(
        Release.SIXTH.withSearch(unsafe.search()),
        5,
        "goals: {maxPods: 4}, program: {inline: %s}"
            .formatted(new TextNode(unsafe.plan().programText())));
    cluster.install(Release.CURRENT);
    await(Reason.Upgrading);
    await(Reason.Current);
    ConfigMap active =
        cluster
            .store
            .find(ConfigMap.class, Objects.requireNonNull(status().activePlan()))
            .orElseThrow();
    assertEquals(Optional.empty(), new PackedPlan(active).read().warning());
    assertNull(status().lastDataLoss());
  }

  @Test
  void aProgramThatNoLongerCompilesRunsHibernatesAndIsAdopted() {
    String removed = " once_valid;";
    String spec = STORE.replace("program shop;", "program shop;" + removed);
    deploy(Release.SIXTH.accepting(removed), 6, spec);
    cluster.install(Release.CURRENT);
    String message = await(Reason.UpgradeBlocked);
    assertTrue(message.contains("needs an edit") && message.contains("DED-0001"), message);
    assertTrue(cluster.store.list(Pod.class).stream().allMatch(Release.CURRENT::runs));

    cluster.edit("hibernated: true");
    cluster.awaitReason(ConditionType.Hibernated, Reason.Hibernated);
    cluster.edit("hibernated: false");
    cluster.awaitReady();

    JsonNode manifest = cluster.protocol().getSpec();
    cluster.delete(cluster.protocol(), DeletionPropagation.BACKGROUND);
    cluster.settle();
    cluster.create(manifest);
    cluster.awaitReady();
    assertEquals(plan, status().activePlan());

    cluster.edit("goals: {maxPods: 5}");
    cluster.awaitReason(ConditionType.Stalled, Reason.ProgramInvalid);
    cluster.edit("{" + STORE + "}");
    awaitCurrent(Release.CURRENT);
  }

  @Test
  void stateInMemoryIsLostOnlyOnRequest() {
    deploy(FIRST_LIBRARY, 1, WRITES + EPHEMERAL + ", plan: {switch: Recreate}");
    cluster.install(Release.CURRENT);
    assertUntouched(Reason.StateInMemory);
    assertTrue(upToDate().message().contains("the new plan would start empty"));
    assertTrue(upToDate().message().endsWith("dedalus.dev/force-upgrade-to=" + Samples.IMAGE));
    request(Release.CURRENT);
    assertUntouched(Reason.StateInMemory);

    List<String> replicas = cluster.uids(Pod.class, "replica");
    cluster.edit(SimulatedCluster.RESTART);
    cluster.settle();
    cluster.edit("goals: {maxPods: 7}");
    cluster.awaitReason(ConditionType.Stalled, Reason.StateWouldBeLost);
    assertEquals(replicas, cluster.uids(Pod.class, "replica"));

    request(UpgradeRequest.FORCE, Release.CURRENT);
    awaitCurrent(Release.CURRENT);
    assertNotNull(status().lastDataLoss());
  }

  @Test
  void aRequestThatHasUpdatedTheImageDoesNotRecreateTheProtocol() {
    deploy(
        Release.CURRENT.withSearch(PlanCache::planFirstRevision),
        1,
        WRITES + EPHEMERAL + ", plan: {switch: Recreate}");
    cluster.install(Release.CURRENT);
    request(Release.CURRENT);
    assertUntouched(Reason.StateInMemory);
    assertTrue(upToDate().message().contains("To start empty"), upToDate().message());
  }

  @Test
  void onlyForceDowngradesPods() {
    deploy(Release.of("node:99.0.0"), 7, STORE);
    cluster.install(Release.CURRENT);
    request(Release.CURRENT);
    assertUntouched(Reason.UpgradeBlocked);
    request(UpgradeRequest.FORCE, Release.CURRENT);
    awaitCurrent(Release.CURRENT);
  }
}
