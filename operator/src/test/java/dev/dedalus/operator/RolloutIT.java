package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.PodAffinities;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rolling updates in which the awaited nodes cannot become ready on their own. */
@NeedsCluster
@Tag("slow-operator")
class RolloutIT {
  private static final String NAME = "shop";
  private static final String SPEC =
      """
      program:
        inline: |
          program shop;
          request ask(id: int) to any store -> said;
          reply said(id: int);
          component store[3] survives 1 {
            said@c(id) :~ ask(c, id).
          }
      durability: {mode: Ephemeral}
      """;
  private static final List<String> SETS =
      List.of("shop-store-0", "shop-store-1", "shop-store-2", "shop-router");
  private static final String REPELLED = "node(s) didn't match pod anti-affinity rules";
  private static final String ANNOTATED = "pods: {podTemplate: {annotations: {changed: once}}}";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private OperatorFixture fixture;

  @BeforeEach
  void start(TestCluster cluster) {
    fixture = OperatorFixture.unique(cluster, "rollout");
    fixture.apply(NAME, SPEC);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void statefulSetsThatWereScaledToZeroReturnTogether() {
    fixture.makeReady(NAME);
    fixture.apply(NAME, SPEC + "paused: true");
    fixture.await(NAME, ConditionType.Paused, Reason.PausedBySpec);
    SETS.forEach(name -> set(name).scale(0));
    SETS.forEach(name -> pod(name).waitUntilCondition(Objects::isNull, 1, TimeUnit.MINUTES));

    fixture.apply(NAME, SPEC);

    // No pod becomes ready, as in a Raft group without a majority.
    fixture.await(NAME, protocol -> "0/4".equals(protocol.getStatus().pods()));
    assertEquals(List.of(), fixture.events(NAME, "FieldConflict"));
  }

  @Test
  void aCorrectionThatIsHeldBackIsNotCountedAsDrift() throws InterruptedException {
    fixture.makeReady(NAME);
    report(pod("shop-store-0"), "{\"type\": \"Ready\", \"status\": \"False\"}");
    fixture.await(NAME, ConditionType.Degraded, Reason.PodsMissing);
    set("shop-store-1").patch(MERGE, "{\"spec\": {\"revisionHistoryLimit\": 9}}");
    fixture.await(NAME, ConditionType.Reconciling, Reason.RollingOut);
    for (int i = 0; i < 10; i++) {
      fixture.awaitReconcile(() -> fixture.touch("shop-peers"));
    }

    fixture.makeReady(NAME);

    assertEquals(2, set("shop-store-1").get().getSpec().getRevisionHistoryLimit());
    assertEquals(List.of(), fixture.events(NAME, "FieldConflict"));
  }

  @Test
  void aLoneRouterStopsOnlyWhenASecondIsReady() {
    fixture.makeReady(NAME);
    String before = pod("shop-router").get().getMetadata().getUid();
    fixture.apply(NAME, SPEC + "pods: {resources: {limits: {memory: 1Gi}}}");
    set("shop-router")
        .waitUntilCondition(set -> set.getStatus().getReplicas() == 2, 1, TimeUnit.MINUTES);
    assertEquals(before, pod("shop-router").get().getMetadata().getUid());

    assertEquals("4/4", fixture.makeReady(NAME).getStatus().pods());
    assertNotEquals(before, pod("shop-router").get().getMetadata().getUid());
  }

  @Test
  void withoutAHostForASecondRouterTheRestartIsAnnounced() throws InterruptedException {
    fixture.makeReady(NAME);
    String before = pod("shop-router").get().getMetadata().getUid();
    fixture.freezeNotice();
    fixture.apply(NAME, SPEC + "pods: {resources: {limits: {memory: 1Gi}}}");
    reportNoHost(
        fixture.client.pods().inNamespace(fixture.namespace).withName("shop-router-1"),
        "Insufficient cpu");
    Condition ahead = fixture.await(NAME, ConditionType.Reconciling, Reason.InterruptionAhead);
    assertTrue(ahead.message().contains("shop-router"), ahead.message());
    fixture.awaitReconcile(() -> fixture.touch("shop-peers"));
    assertEquals(before, pod("shop-router").get().getMetadata().getUid());

    fixture.resumeNotice();
    pod("shop-router")
        .waitUntilCondition(
            pod -> pod != null && !pod.getMetadata().getUid().equals(before), 1, TimeUnit.MINUTES);
    assertEquals("4/4", fixture.makeReady(NAME).getStatus().pods());
  }

  @Test
  void sharedHostsReachTheReadyNodeThatRepelsTheOthers() {
    report(pod("shop-store-0"), "{\"type\": \"Ready\", \"status\": \"True\"}");
    fixture.await(NAME, protocol -> "1/4".equals(protocol.getStatus().pods()));
    reportNoHost(pod("shop-store-1"), REPELLED);
    reportNoHost(pod("shop-store-2"), REPELLED);
    Condition degraded = fixture.await(NAME, ConditionType.Degraded, Reason.NoCandidateHost);
    assertTrue(degraded.message().contains("set spec.allowSharedHosts"), degraded.message());

    fixture.apply(NAME, SPEC + "allowSharedHosts: true");

    set("shop-store-0")
        .waitUntilCondition(
            set -> !PodAffinities.requiresHost(set.getSpec().getTemplate().getSpec()),
            1,
            TimeUnit.MINUTES);
    Condition hosts =
        OperatorFixture.condition(fixture.makeReady(NAME), ConditionType.HostRedundant);
    assertFalse(hosts.isTrue());
    assertEquals(Reason.SharedHostsAllowed.name(), hosts.reason());
  }

  @Test
  void aRouterThatIsDownIsUpdatedFirst() throws InterruptedException {
    String two = SPEC + "access: {routers: {min: 2}}\n";
    fixture.apply(NAME, two);
    fixture.makeReady(NAME);
    String serving = router(1).get().getMetadata().getUid();
    report(router(0), "{\"type\": \"Ready\", \"status\": \"False\"}");
    fixture.await(NAME, ConditionType.Degraded, Reason.PodsMissing);

    fixture.apply(NAME, two + ANNOTATED);
    router(0).waitUntilCondition(pod -> pod != null && isAnnotated(pod), 1, TimeUnit.MINUTES);
    fixture.awaitReconcile(() -> fixture.touch("shop-peers"));
    assertEquals(serving, router(1).get().getMetadata().getUid());

    fixture.makeReady(NAME);
    assertTrue(isAnnotated(router(1).get()));
    assertEquals(List.of(), fixture.events(NAME, "DriftCorrected"));
  }

  @Test
  void aPodThatIsDeletedBeforeItsTurnGetsTheNewTemplate() {
    String three = SPEC + "access: {routers: {min: 3}}\n";
    fixture.apply(NAME, three);
    fixture.makeReady(NAME);
    fixture.apply(NAME, three + ANNOTATED);
    router(2).waitUntilCondition(pod -> pod != null && isAnnotated(pod), 1, TimeUnit.MINUTES);
    // Otherwise the operator would replace a router that has returned with the old template.
    fixture.stopOperator();
    String before = router(0).get().getMetadata().getUid();

    router(0).delete();

    Pod successor =
        router(0)
            .waitUntilCondition(
                pod -> pod != null && !pod.getMetadata().getUid().equals(before),
                1,
                TimeUnit.MINUTES);
    fixture.startOperator();
    assertTrue(isAnnotated(successor));
  }

  private PodResource router(int ordinal) {
    return fixture.client.pods().inNamespace(fixture.namespace).withName("shop-router-" + ordinal);
  }

  private static boolean isAnnotated(Pod pod) {
    return pod.getMetadata().getAnnotations().containsKey("changed");
  }

  /** Does what the scheduler does with a pod that fits on no host. */
  private void reportNoHost(PodResource pod, String cause) {
    report(
        pod,
        """
        {"type": "PodScheduled", "status": "False", "reason": "Unschedulable",
          "message": "0/1 nodes are available: 1 %s."}
        """
            .formatted(cause));
  }

  private void report(PodResource pod, String condition) {
    pod.waitUntilCondition(Objects::nonNull, 1, TimeUnit.MINUTES);
    String status = "{\"status\": {\"phase\": \"Running\", \"conditions\": [" + condition + "]}}";
    pod.subresource("status").patch(MERGE, status);
  }

  private RollableScalableResource<StatefulSet> set(String name) {
    return fixture.client.apps().statefulSets().inNamespace(fixture.namespace).withName(name);
  }

  private PodResource pod(String set) {
    return fixture.client.pods().inNamespace(fixture.namespace).withName(set + "-0");
  }
}
