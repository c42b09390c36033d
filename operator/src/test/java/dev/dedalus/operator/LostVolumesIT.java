package dev.dedalus.operator;

import static dev.dedalus.operator.VolumeFixture.NAME;
import static dev.dedalus.operator.VolumeFixture.assertContains;
import static dev.dedalus.operator.VolumeFixture.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** First starts are recorded outside the volumes, and a loss is reported. */
@NeedsCluster
@Execution(ExecutionMode.CONCURRENT)
class LostVolumesIT {
  private VolumeFixture volumes;
  private OperatorFixture operator;

  @BeforeEach
  void start(TestCluster cluster) {
    volumes = new VolumeFixture(cluster, "lost");
    operator = volumes.operator;
  }

  @AfterEach
  void stop() {
    volumes.close();
  }

  private static final String POD = "store-replica-0-0";

  private static StorageStatus loss(StorageStatus.State state, String id) {
    return new StorageStatus(
        state, Optional.of(new StorageStatus.Loss(StorageStatus.Cause.EMPTY, id)), "");
  }

  @Test
  @Tag("slow-operator")
  void aLossIsReportedUntilItsIdIsAccepted() throws Exception {
    volumes.run(spec(6, "durability: {acceptDataLoss: [earlier]}"));
    volumes.awaitRecordEntry("started.replica-0-0");
    String record = VolumeFixture.name(volumes.records().getFirst());
    assertTrue(
        pod().getSpec().getVolumes().stream()
            .anyMatch(
                one -> one.getConfigMap() != null && one.getConfigMap().getName().equals(record)));

    operator.disks.put(POD, loss(StorageStatus.State.LOST, "abc1"));
    volumes.replaceClaim(POD);

    String[] words = {POD, "cause: empty", "\"abc1\" to spec.durability.acceptDataLoss"};
    assertContains(volumes.await(ConditionType.Stalled, Reason.DataLost), words);
    assertContains(volumes.await(ConditionType.Degraded, Reason.DataLost), words);
    operator.awaitEvent("DiskLost", POD);

    operator.apply(NAME, spec(6, "durability: {acceptDataLoss: [abc1]}"));
    volumes.awaitRecordEntry("accept.abc1");
    assertContains(volumes.await(ConditionType.Degraded, Reason.NodeRecovering), "accepted");

    operator.disks.put(POD, new StorageStatus(StorageStatus.State.INTACT, Optional.empty(), ""));
    operator.makeReady(NAME);
    awaitNotDegraded();
    assertEquals(1, operator.events(NAME, "DiskLost").size());
  }

  @Test
  @Tag("slow-operator")
  void aRecoveringNodeDegradesTheProtocol() {
    volumes.run(spec(6, ""));
    volumes.awaitRecordEntry("started.replica-0-0");
    operator.disks.put(POD, loss(StorageStatus.State.RECOVERING, "abc1"));

    volumes.replaceClaim(POD);

    assertContains(volumes.await(ConditionType.Degraded, Reason.NodeRecovering), POD, "empty");
    assertFalse(OperatorFixture.condition(operator.protocol(NAME), ConditionType.Stalled).isTrue());
  }

  @Test
  @Tag("slow-operator")
  void aReplacedClaimIsReportedForASilentNode() throws Exception {
    volumes.run(spec(6, ""));
    volumes.awaitRecordEntry("started.replica-0-0");

    String claim = VolumeFixture.name(volumes.replaceClaim(POD));

    operator.awaitEvent("ClaimReplaced", claim);
    operator.makeReady(NAME);
    String message = volumes.await(ConditionType.Degraded, Reason.VolumeReplaced);
    assertContains(message, claim, "access to port 9400");
    operator.apply(
        NAME, spec(6, "durability: {acceptDataLoss: ['" + message.split("\"", -1)[1] + "']}"));
    awaitNotDegraded();
  }

  private void awaitNotDegraded() {
    operator.await(
        NAME, protocol -> protocol.getStatus().trueCondition(ConditionType.Degraded).isEmpty());
  }

  private Pod pod() {
    return operator.client.pods().inNamespace(operator.namespace).withName(POD).require();
  }
}
