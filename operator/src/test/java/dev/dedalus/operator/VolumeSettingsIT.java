package dev.dedalus.operator;

import static dev.dedalus.operator.VolumeFixture.NAME;
import static dev.dedalus.operator.VolumeFixture.assertContains;
import static dev.dedalus.operator.VolumeFixture.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of the size and the StorageClass of volumes. */
@NeedsCluster
@Execution(ExecutionMode.CONCURRENT)
class VolumeSettingsIT {
  private VolumeFixture volumes;
  private OperatorFixture operator;

  @BeforeEach
  void start(TestCluster cluster) {
    volumes = new VolumeFixture(cluster, "settings");
    operator = volumes.operator;
  }

  @AfterEach
  void stop() {
    volumes.close();
  }

  private static final String POD = "store-replica-0-0";

  private String storageClass(boolean allowsExpansion) {
    operator
        .client
        .resource(
            new StorageClassBuilder()
                .withNewMetadata()
                .withName(operator.namespace)
                .endMetadata()
                .withProvisioner("example.com/none")
                .withAllowVolumeExpansion(allowsExpansion)
                .build())
        .serverSideApply();
    return operator.namespace;
  }

  private static String sized(int maxPods, String storageClass, String size) {
    return spec(
        maxPods, "durability: {storageClassName: %s, size: %s}".formatted(storageClass, size));
  }

  private static String size(PersistentVolumeClaim claim) {
    return String.valueOf(claim.getSpec().getResources().getRequests().get("storage"));
  }

  private void awaitTemplates(String size) {
    volumes.await(
        StatefulSet.class,
        sets ->
            sets.stream()
                    .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
                    .filter(template -> size(template).equals(size))
                    .count()
                == 5);
  }

  @Test
  @Tag("slow-operator")
  void aRaisedSizeExpandsTheClaimsWithoutARestart() {
    String expandable = storageClass(true);
    volumes.run(sized(6, expandable, "1Gi"));
    Map<String, String> pods = volumes.podUids();

    operator.apply(NAME, sized(6, expandable, "5Gi"));

    awaitRequests("5Gi");
    awaitTemplates("5Gi");
    volumes.await(ConditionType.Ready, Reason.AllReady);
    assertEquals(pods, volumes.podUids());
    assertEquals(List.of(), operator.events(NAME, "DriftCorrected"));
    assertContains(volumes.await(ConditionType.Degraded, Reason.VolumeMismatch), "is expanding");
  }

  @Test
  @Tag("slow-operator")
  void withoutExpansionTheStatusSaysSoAndLaterClaimsAreLarger() {
    String fixed = storageClass(false);
    volumes.run(sized(6, fixed, "1Gi"));

    operator.apply(NAME, sized(6, fixed, "5Gi"));

    assertContains(
        volumes.await(ConditionType.Degraded, Reason.VolumeMismatch),
        "has 1Gi, but spec.durability.size is 5Gi",
        "Allow expansion in the StorageClass " + fixed);
    awaitTemplates("5Gi");
    assertEquals("5Gi", size(volumes.replaceClaim(POD)));
  }

  @Test
  @Tag("slow-operator")
  void aMigrationDoesNotShrinkVolumesThatWereExpandedByHand() {
    String expandable = storageClass(true);
    volumes.run(sized(6, expandable, "1Gi"));
    operator
        .client
        .resource(volumes.claimOf(POD))
        .accept(claim ->
            claim.getSpec().getResources().getRequests().put("storage", new Quantity("7Gi")));
    report(volumes.claimOf(POD), "{\"capacity\": {\"storage\": \"7Gi\"}}");
    awaitTemplates("7Gi");

    operator.apply(NAME, sized(8, expandable, "1Gi"));

    volumes.await(PersistentVolumeClaim.class, claims -> claims.size() > 5);

    assertEquals(
        List.of("7Gi"),
        volumes.claims().stream()
            .filter(one -> one.getMetadata().getLabels().containsKey(ObjectLabels.MOVE))
            .map(one -> size(one))
            .distinct()
            .toList());
  }

  @Test
  @Tag("slow-operator")
  void anExpansionThatTheDriverRefusesIsReportedAndCanBeCorrected() {
    String expandable = storageClass(true);
    volumes.run(sized(6, expandable, "1Gi"));
    operator.apply(NAME, sized(6, expandable, "100Ti"));
    awaitRequests("100Ti");
    awaitTemplates("100Ti");
    volumes.await(ConditionType.Ready, Reason.AllReady);
    Map<String, String> pods = volumes.podUids();
    String refusal =
        """
        {"conditions": [{"type": "ControllerResizeError", "status": "True", "message": "too big"}]}
        """;
    volumes.claims().forEach(claim -> report(claim, refusal));
    operator.await(
        NAME,
        protocol ->
            OperatorFixture.condition(protocol, ConditionType.Degraded)
                .message()
                .contains("from 1Gi to 100Ti (too big)"));

    operator.apply(NAME, sized(6, expandable, "1Gi"));
    assertContains(
        volumes.await(ConditionType.Degraded, Reason.VolumeMismatch), "To replace that request");
    operator.apply(NAME, sized(6, expandable, "100Gi"));

    awaitRequests("100Gi");
    awaitTemplates("100Gi");
    volumes.await(ConditionType.Ready, Reason.AllReady);
    assertEquals(pods, volumes.podUids());
  }

  @Test
  @Tag("slow-operator")
  void aSizeThatOnlyOneVolumeGotCanBeCorrected() {
    String expandable = storageClass(true);
    volumes.run(sized(6, expandable, "1Gi"));
    operator.apply(NAME, sized(6, expandable, "100Gi"));
    awaitRequests("100Gi");
    report(volumes.claimOf(POD), "{\"capacity\": {\"storage\": \"100Gi\"}}");
    awaitTemplates("100Gi");

    operator.apply(NAME, sized(6, expandable, "10Gi"));
    awaitTemplates("10Gi");
    assertEquals("10Gi", size(volumes.replaceClaim("store-replica-1-0")));
  }

  /** With 16 pods, the replaced volume shares its StatefulSet with others. */
  @ParameterizedTest
  @ValueSource(ints = {6, 16})
  @Tag("slow-operator")
  void aSizeThatAQuotaRefusesForAReplacedVolumeCanBeCorrected(int pods) {
    String expandable = storageClass(true);
    volumes.run(sized(pods, expandable, "1Gi"));
    operator.apply(NAME, sized(pods, expandable, "100Gi"));
    awaitRequests("100Gi");
    PersistentVolumeClaim small = volumes.claimOf(POD);
    assertEquals(pods > 6, volumes.podUids().containsKey("store-replica-0-1"));
    List<PersistentVolumeClaim> others =
        volumes.claims().stream().filter(claim -> !name(claim).equals(name(small))).toList();
    others.forEach(claim -> report(claim, "{\"capacity\": {\"storage\": \"100Gi\"}}"));
    awaitTemplates("100Gi");
    operator.makeReady(NAME);
    createQuota((100 * others.size() + 50) + "Gi");
    operator.client.resource(small).delete();
    operator.client.pods().inNamespace(operator.namespace).withName(POD).delete();
    volumes.await(PersistentVolumeClaim.class, claims -> claims.size() == others.size());

    operator.apply(NAME, sized(pods, expandable, "10Gi"));
    volumes.await(PersistentVolumeClaim.class, claims -> claims.size() > others.size());
    assertEquals("10Gi", size(volumes.claimOf(POD)));
  }

  private void createQuota(String storage) {
    ResourceQuota quota =
        new ResourceQuotaBuilder()
            .withNewMetadata()
            .withName("storage")
            .withNamespace(operator.namespace)
            .endMetadata()
            .withNewSpec()
            .addToHard("requests.storage", new Quantity(storage))
            .endSpec()
            .build();
    operator.client.resource(quota).create();
    operator
        .client
        .resource(quota)
        .waitUntilCondition(
            now -> now.getStatus() != null && !now.getStatus().getUsed().isEmpty(),
            1,
            TimeUnit.MINUTES);
  }

  private static String name(PersistentVolumeClaim claim) {
    return claim.getMetadata().getName();
  }

  /** Changes a claim's status, as a storage driver would. */
  private void report(PersistentVolumeClaim claim, String status) {
    operator
        .client
        .resource(claim)
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + status + "}");
  }

  private void awaitRequests(String size) {
    volumes.await(
        PersistentVolumeClaim.class,
        claims -> claims.stream().allMatch(claim -> size(claim).equals(size)));
  }

  @Test
  @Tag("slow-operator")
  void aMisspelledClassIsNamedAndCanBeCorrected() {
    operator.apply(NAME, sized(6, "fsat", "1Gi"));
    assertContains(
        volumes.await(ConditionType.Degraded, Reason.VolumeUnbound), "data-", "\"fsat\" not found");
    Instant created = Instant.parse(operator.protocol(NAME).getMetadata().getCreationTimestamp());
    assertTrue(Instant.now().isAfter(created.plusSeconds(30)), "the provisioner may retry first");

    String corrected = storageClass(false);
    operator.apply(NAME, sized(6, corrected, "1Gi"));

    awaitClass(corrected);
  }

  @Test
  @Tag("slow-operator")
  void unboundClaimsOfADeletedProtocolAreReplaced() {
    operator.apply(NAME, sized(6, "fsat", "1Gi"));
    awaitClass("fsat");
    volumes.deleteProtocol();

    operator.apply(NAME, spec(6, ""));

    awaitClass(null);
  }

  @Test
  @Tag("slow-operator")
  void boundClaimsSurviveAnotherClass() {
    volumes.run(sized(6, storageClass(false), "1Gi"));
    Map<String, String> claims = VolumeFixture.uids(volumes.claims());
    Map<String, String> pods = volumes.podUids();

    operator.apply(NAME, sized(6, "other", "2Gi"));

    awaitTemplates("2Gi");
    volumes.await(ConditionType.Ready, Reason.AllReady);
    assertEquals(claims, VolumeFixture.uids(volumes.claims()));
    assertEquals(pods, volumes.podUids());
  }

  private void awaitClass(@Nullable String name) {
    volumes.await(
        PersistentVolumeClaim.class,
        claims ->
            claims.size() == 5
                && claims.stream()
                    .allMatch(
                        claim -> Objects.equals(name, claim.getSpec().getStorageClassName())));
  }

  @Test
  void anExceededQuotaDegradesTheProtocolUntilItEnds() {
    volumes.run(spec(6, ""));
    StorageStatus intact = new StorageStatus(StorageStatus.State.INTACT, Optional.empty(), "");
    operator.disks.put("store-replica-1-0", intact.withQuotaExceeded(Optional.of("disk: 9 of 8")));

    operator.touch("store-peers");

    assertContains(
        volumes.await(ConditionType.Degraded, Reason.QuotaExceeded), "store-replica-1-0", "9 of 8");
    operator.disks.put("store-replica-1-0", intact);
    operator.touch("store-peers");
    operator.await(
        NAME, ready -> ready.getStatus().trueCondition(ConditionType.Degraded).isEmpty());
  }

  @Test
  void stalledMessagesDegradeAProtocolThatStaysReady() throws Exception {
    volumes.run(spec(6, ""));
    StorageStatus intact = new StorageStatus(StorageStatus.State.INTACT, Optional.empty(), "");
    operator.disks.put(POD, intact.withQuotaExceeded(Optional.of("memory: 9 of 8")));
    operator.progress.put(
        "store-router-0", ProgressStatus.RUNNING.withStalledChannels(List.of("tell", "jobs")));
    operator.touch("store-peers");
    ProtocolResource stalled =
        operator.await(
            NAME,
            protocol ->
                protocol
                    .getStatus()
                    .trueCondition(ConditionType.Degraded)
                    .filter(one -> one.reason().equals(Reason.MessagesStalled.name()))
                    .filter(one -> one.message().contains("quota is exceeded too"))
                    .isPresent());
    assertTrue(stalled.getStatus().trueCondition(ConditionType.Ready).isPresent());
    String message = OperatorFixture.condition(stalled, ConditionType.Degraded).message();
    assertContains(message, "`jobs`, `tell`", "memory limit", "corrected program", "parked");
    assertFalse(message.contains("9 of 8"), "a changing size would cause status writes");
    operator.awaitEvent(Reason.MessagesStalled.name(), "`tell`");

    operator.progress.put("store-router-0", ProgressStatus.RUNNING);
    operator.touch("store-peers");
    assertContains(volumes.await(ConditionType.Degraded, Reason.QuotaExceeded), "9 of 8");
  }

  @Test
  @Tag("slow-operator")
  void aTinySizeIsRefusedUnlessVolumesExist() {
    for (String size : List.of("10Ki", "1k")) {
      operator.apply(NAME, spec(6, "durability: {size: " + size + "}"));
      assertContains(volumes.await(ConditionType.Stalled, Reason.SpecInvalid), "with a unit");
    }
    assertEquals(List.of(), volumes.claims());

    String plan = volumes.run(spec(6, ""));

    assertEquals(plan, volumes.run(spec(6, "durability: {size: 10Ki}")));
  }
}
