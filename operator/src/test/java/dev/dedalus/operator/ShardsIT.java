package dev.dedalus.operator;

import static dev.dedalus.operator.ShardedStore.LARGE;
import static dev.dedalus.operator.ShardedStore.SMALL;
import static dev.dedalus.operator.VolumeFixture.NAME;
import static dev.dedalus.operator.VolumeFixture.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Sharded plans with an API server: volumes, restores and lost pods. No pod of this cluster runs.
 */
@NeedsCluster
@Execution(ExecutionMode.CONCURRENT)
class ShardsIT {
  private static final String RESTORE = "restore: {backup: b0123456789a%s}\n";

  private VolumeFixture volumes;
  private OperatorFixture operator;

  @BeforeEach
  void start(TestCluster cluster) {
    volumes = new VolumeFixture(cluster, "shards");
    operator = volumes.operator;
  }

  @AfterEach
  void stop() {
    volumes.close();
  }

  private static String spec(int maxPods) {
    return ShardedStore.PROGRAM
        + "\ngoals: {maxPods: "
        + maxPods
        + "}\n"
        + ShardedStore.ASSUMED
        + "\n";
  }

  private ProtocolStatus status() {
    return operator.protocol(NAME).getStatus();
  }

  private int shards() {
    return Objects.requireNonNull(status().shards());
  }

  @Test
  @Tag("slow-operator")
  void aSplitIsReportedInTheStatusAndInAnEvent() throws Exception {
    volumes.run(spec(SMALL));
    assertEquals(1, shards());

    String plan = volumes.run(spec(LARGE));

    assertTrue(shards() > 1);
    assertEquals(shards(), operator.plan(plan).getStatus().shards());
    operator.awaitEvent("ShardsChanged", shards() + " shards instead of 1");
    operator.awaitEvent("MigrationStarted", "shards from 1 to " + shards());
    assertEquals(
        List.of("Active", "Copied", "Finished"),
        operator.plans().stream().map(one -> one.getStatus().state()).sorted().toList());
  }

  @Test
  @Tag("slow-operator")
  void aRecreatedProtocolKeepsTheShardsOfItsVolumes() {
    volumes.run(spec(LARGE));
    int shards = shards();
    volumes.deleteProtocol();

    volumes.run(spec(SMALL));

    assertEquals(shards, shards());
    assertEquals(SMALL + "/" + SMALL, status().pods());
  }

  @Test
  void aPlanWithTooFewShardsForItsBackupIsReplaced() {
    String first = awaitRestore();

    operator.apply(NAME, spec(SMALL) + RESTORE.formatted(", shards: 4"));

    ProtocolStatus status =
        operator
            .await(NAME, protocol -> Objects.equals(protocol.getStatus().shards(), 4))
            .getStatus();
    assertNotEquals(first, status.activePlan());
    assertNull(status.lastDataLoss());
    String move = operator.plan(status.activePlan()).getSpec().move();
    volumes.await(
        Pod.class,
        pods ->
            pods.stream()
                    .filter(pod ->
                        Objects.equals(move, pod.getMetadata().getLabels().get(ObjectLabels.MOVE)))
                    .filter(pod ->
                        pod.getSpec().getContainers().getFirst().getArgs().contains("b0123456789a"))
                    .count()
                == 3);
  }

  @Test
  @Tag("slow-operator")
  void theShardsOfABackupAreIgnoredOnceTheRestoreIsComplete() {
    String plan = awaitRestore();
    String record = Restore.record(NAME, operator.protocol(NAME).getMetadata().getUid());
    operator
        .client
        .resource(new ConfigMapBuilder().withNewMetadata().withName(record).endMetadata().build())
        .inNamespace(operator.namespace)
        .create();

    operator.apply(NAME, spec(SMALL) + RESTORE.formatted(", shards: 4"));

    assertEquals(plan, operator.makeReady(NAME).getStatus().activePlan());
    assertEquals(1, shards());
  }

  private String awaitRestore() {
    operator.apply(NAME, spec(SMALL) + RESTORE.formatted(""));
    ProtocolResource waiting =
        operator.await(NAME, protocol -> protocol.getStatus().activePlan() != null);
    assertEquals(1, waiting.getStatus().shards());
    return Objects.requireNonNull(waiting.getStatus().activePlan());
  }

  @Test
  @Tag("slow-operator")
  void aShardIsAvailableWhileEnoughOfItsOwnPodsAre() {
    volumes.run(spec(LARGE));

    makeUnready("store-store-0-0");
    makeUnready("store-store-1-1");
    operator.await(
        NAME,
        protocol ->
            String.valueOf(protocol.getStatus().waitingFor())
                .contains("store-store-0, store-store-1"));
    volumes.await(ConditionType.Degraded, Reason.PodsMissing);

    makeUnready("store-store-2-0");
    assertContains(
        volumes.await(ConditionType.Degraded, Reason.ShardsUnavailable),
        "(shard",
        "1 of 3 store pods ready, 2 needed)");
  }

  private void makeUnready(String pod) {
    operator
        .client
        .pods()
        .inNamespace(operator.namespace)
        .withName(pod)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"False\"}]}}");
  }
}
