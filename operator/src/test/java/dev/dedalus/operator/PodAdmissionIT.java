package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No pod stops for a successor that the real API server would refuse. */
@NeedsCluster
@Tag("slow-operator")
class PodAdmissionIT {
  private static final String NAME = "echo";
  private static final String MORE_MEMORY = "pods: {resources: {limits: {memory: 2Gi}}}";

  private OperatorFixture fixture;
  private List<String> pods = List.of();

  @BeforeEach
  void start(TestCluster cluster) {
    fixture = OperatorFixture.unique(cluster, "admission");
    fixture.apply(NAME, OperatorFixture.ECHO);
    fixture.makeReady(NAME);
    pods = uids();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void aLimitRangeAMissingPriorityClassAndPodSecurity() throws Exception {
    create(
        """
        apiVersion: v1
        kind: LimitRange
        metadata: {name: small}
        spec: {limits: [{type: Container, max: {memory: 1Gi}}]}
        """);
    fixture
        .client
        .namespaces()
        .withName(fixture.namespace)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"labels\": {\"pod-security.kubernetes.io/enforce\": \"restricted\"}}}");

    assertRefused("pods: {podTemplate: {priorityClassName: missing}}", "no PriorityClass");
    assertRefused(MORE_MEMORY, "maximum memory usage per Container is 1Gi");
    assertRefused(
        "pods: {podTemplate: {annotations:"
            + " {container.apparmor.security.beta.kubernetes.io/node: unconfined}}}",
        "violates PodSecurity");
  }

  @Test
  void aFullQuotaRefusesLargerPodsButNotEqualOnes() throws Exception {
    create(
        """
        apiVersion: v1
        kind: ResourceQuota
        metadata: {name: full}
        spec: {hard: {limits.memory: 1Gi}}
        """);
    fixture
        .client
        .resourceQuotas()
        .inNamespace(fixture.namespace)
        .withName("full")
        .waitUntilCondition(
            quota ->
                quota.getStatus() != null
                    && new Quantity("1Gi").equals(quota.getStatus().getUsed().get("limits.memory")),
            1,
            TimeUnit.MINUTES);

    assertRefused(MORE_MEMORY, "the ResourceQuota full limits limits.memory to 1Gi");

    // The second router does not fit, but the share of the first one makes room.
    fixture.apply(NAME, OperatorFixture.ECHO + "logging: {level: Warn}");
    fixture.makeReady(NAME);
    assertTrue(Collections.disjoint(pods, uids()));
  }

  private void assertRefused(String change, String cause) throws Exception {
    fixture.apply(NAME, OperatorFixture.ECHO + change);
    String message = fixture.await(NAME, ConditionType.Stalled, Reason.PodsRefused).message();
    assertTrue(message.contains(cause), message);
    assertEquals(
        message, fixture.await(NAME, ConditionType.Degraded, Reason.PodsRefused).message());
    fixture.awaitEvent(Reason.PodsRefused.name(), cause);

    fixture.apply(NAME, OperatorFixture.ECHO);
    fixture.await(NAME, ConditionType.Ready, Reason.AllReady);
    assertFalse(OperatorFixture.condition(fixture.protocol(NAME), ConditionType.Degraded).isTrue());
    assertEquals(pods, uids());
  }

  private void create(String manifest) {
    fixture.client.resource(manifest).inNamespace(fixture.namespace).create();
  }

  private List<String> uids() {
    List<Pod> all = fixture.client.pods().inNamespace(fixture.namespace).list().getItems();
    return all.stream().map(HasMetadata::getMetadata).map(pod -> pod.getUid()).toList();
  }
}
