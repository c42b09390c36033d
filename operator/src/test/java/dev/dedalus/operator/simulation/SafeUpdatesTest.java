package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.SimulatedCluster.GROW;
import static dev.dedalus.operator.simulation.SimulatedCluster.RESTART;
import static dev.dedalus.operator.simulation.SimulatedCluster.SERVERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which template a pod gets, and which pods an update may stop. */
@Tag("tier-2")
class SafeUpdatesTest {
  private static final String REFUSED = "{" + RESTART + ", goals: {throughput: 100000000}}";
  private static final String TWO_ROUTERS = "{goals: {maxPods: 5}, access: {routers: {min: 2}}}";

  @Test
  void aRefusedSpecIsRepairedAndWokenWithTheSettingsInForce() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    List<Object> templates = templates(cluster);
    cluster.edit(REFUSED);
    cluster.awaitReason(ConditionType.Stalled, Reason.GoalUnreachable);

    cluster.delete(PlanResource.class, "");
    cluster.delete(StatefulSet.class, SERVERS + 0);
    cluster.runAMinute();
    assertEquals(templates, templates(cluster));

    cluster.edit("hibernated: true");
    cluster.awaitReason(ConditionType.Hibernated, Reason.Hibernated);
    cluster.restartOperator(0);
    cluster.edit("hibernated: false");
    cluster.await(cluster::serves);
    assertEquals(templates, templates(cluster));
  }

  @Test
  void theSourcesOfARefusedSpecApplyAtOnce() {
    SimulatedCluster cluster = new SimulatedCluster("access: {from: [{podSelector: {}}]}");
    List<Object> templates = templates(cluster);
    cluster.edit(REFUSED);
    cluster.edit("access: {from: [{podSelector: {matchLabels: {app: checkout}}}]}");

    String message = cluster.awaitReason(ConditionType.Stalled, Reason.GoalUnreachable);
    cluster.runAMinute();

    assertTrue(cluster.store.list(NetworkPolicy.class).toString().contains("app=checkout"));
    assertFalse(message.contains("spec.access"), message);
    assertEquals(templates, templates(cluster));
  }

  @Test
  void anUpgradeRollsOnlyItsImageAndOnlyIfTheNamespaceAdmitsThePods() {
    SimulatedCluster cluster = new SimulatedCluster("pods: {resources: {limits: {memory: 2Gi}}}");
    List<String> pods = cluster.uids(Pod.class, "");
    cluster.mustServe = true;
    cluster.restrictions.hasLimitRange = true;
    cluster.edit(REFUSED);
    cluster.awaitReason(ConditionType.Stalled, Reason.GoalUnreachable);

    cluster.install(Release.LATER);
    cluster.awaitReason(ConditionType.Degraded, Reason.PodsRefused);
    cluster.runAMinute();
    assertEquals(pods, cluster.uids(Pod.class, ""));

    cluster.restrictions.hasLimitRange = false;
    cluster.await(() -> cluster.store.list(Pod.class).stream().allMatch(Release.LATER::runs));
    assertFalse(isRestarted(cluster, "store-router-0"));
  }

  @Test
  void oversizedSettingsMakeARefusedSpecHold() {
    String large = "x".repeat(4_000);
    StringBuilder annotations = new StringBuilder();
    for (int index = 0; index < 20; index++) {
      annotations.append("a").append(index).append(": ").append(large).append(", ");
    }
    String template = "{podTemplate: {annotations: {" + annotations + "}}}";
    SimulatedCluster cluster =
        new SimulatedCluster("{pods: %s, components: {store: %s}}".formatted(template, template));
    List<Object> templates = templates(cluster);

    cluster.edit(REFUSED);
    cluster.runAMinute();

    assertEquals(
        "unknown",
        cluster
            .store
            .list(PlanResource.class)
            .getFirst()
            .getMetadata()
            .getAnnotations()
            .get("dedalus.dev/settings"));
    assertEquals(templates, templates(cluster));
  }

  @Test
  void theLastReadyRouterWaitsForTheOtherWhichIsUpdatedFirst() {
    SimulatedCluster cluster = new SimulatedCluster(TWO_ROUTERS);
    cluster.mustServe = true;
    cluster.restrictions.isCordoned = true;
    assertTrue(cluster.controllers.evict(cluster.pod("store-router-0")));
    String cause = cluster.awaitReason(ConditionType.Degraded, Reason.NoCandidateHost);
    assertEquals(
        "store-router-0 cannot be scheduled (0/3 nodes are available: 3 node(s) were unschedulable)",
        cause);
    assertTrue(cluster.warnings(Reason.NoCandidateHost).getFirst().contains("preemption"));

    cluster.edit(RESTART);
    cluster.runAMinute();
    assertTrue(isRestarted(cluster, "store-router-0"));
    assertFalse(isRestarted(cluster, "store-router-1"));

    cluster.restrictions.isCordoned = false;
    cluster.awaitReady();
    assertTrue(isRestarted(cluster, "store-router-1"));
    assertEquals(List.of(), cluster.events("DriftCorrected"));
  }

  @Test
  void aLoneRouterStopsOnlyIfThatMakesRoom() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    List<String> router = cluster.uids(Pod.class, "router-0");
    cluster.mustServe = true;
    cluster.restrictions.isCordoned = true;
    cluster.edit("access: {routers: {podTemplate: {annotations: {restart: first}}}}");
    cluster.runAMinute();
    assertTrue(
        cluster
            .awaitReason(ConditionType.Stalled, Reason.NoCandidateHost)
            .contains("keeps running"));

    cluster.restrictions.podsMax = 4;
    cluster.restrictions.isCordoned = false;
    cluster.edit("access: {routers: {resources: {requests: {cpu: 2}}}}");
    cluster.runAMinute();
    assertEquals(router, cluster.uids(Pod.class, "router-0"), "the new pod is larger");

    cluster.edit("access: {routers: {resources: null}}");
    cluster.awaitReason(ConditionType.Reconciling, Reason.InterruptionAhead);
    cluster.mustServe = false;
    cluster.awaitReady();
    assertNotEquals(router, cluster.uids(Pod.class, "router-0"));
  }

  @Test
  void aRefusalIsQuotedOnlyWhileItHolds() {
    SimulatedCluster cluster = new SimulatedCluster("pods: {resources: {limits: {memory: 2Gi}}}");
    cluster.restrictions.hasLimitRange = true;
    cluster.delete(Pod.class, "router");
    assertTrue(
        cluster.awaitReason(ConditionType.Degraded, Reason.PodsRefused).contains("maximum memory"));

    cluster.restrictions.hasLimitRange = false;
    cluster.awaitReady();
    cluster.restrictions.isCordoned = true;
    cluster.edit("access: {routers: {podTemplate: {annotations: {restart: first}}}}");
    cluster.runAMinute();

    assertEquals(1, cluster.warnings(Reason.PodsRefused).size());
    assertFalse(cluster.warnings(Reason.NoCandidateHost).toString().contains("maximum memory"));
    assertFalse(cluster.protocol().getStatus().toString().contains("maximum memory"));
  }

  @Test
  void aRecreateDeletesNothingIfTheNewPodsAreRefused() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    cluster.mustServe = true;
    cluster.restrictions.hasLimitRange = true;
    cluster.edit(
        "{durability: {mode: Ephemeral}, plan: {switch: Recreate}, pods: {resources: {limits: {memory: 2Gi}}}}");
    cluster.runAMinute();
    assertEquals(
        Optional.of("PodsRefused"),
        cluster.condition(ConditionType.Stalled).map(one -> one.reason()));
  }

  @Test
  void aRecreateThatStaysInTheSpecAllowsNoSecondLoss() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    cluster.edit("{durability: {mode: Ephemeral}, plan: {switch: Recreate}}");
    cluster.await(() -> cluster.protocol().getStatus().lastDataLoss() != null);
    cluster.awaitReady();
    String plan = cluster.protocol().getStatus().activePlan();

    cluster.restartOperator(0);
    cluster.edit("durability: {mode: Log}");
    String refusal = cluster.awaitReason(ConditionType.Stalled, Reason.StateWouldBeLost);
    assertTrue(refusal.contains("an earlier change has used Recreate"), refusal);
    assertEquals(plan, cluster.protocol().getStatus().activePlan());

    cluster.edit("plan: {switch: Safe}");
    cluster.await(() -> cluster.protocol().getStatus().usedPermissions().isEmpty());
    cluster.edit("plan: {switch: Recreate}");
    cluster.await(() -> !Objects.equals(plan, cluster.protocol().getStatus().activePlan()));
  }

  @Test
  void aPodThatIsDeletedDuringAPauseReturnsWithTheNewTemplate() {
    SimulatedCluster cluster = new SimulatedCluster(GROW);
    String last = SERVERS + "0-" + (cluster.uids(Pod.class, SERVERS + "0-").size() - 1);
    cluster.edit(RESTART);
    cluster.await(() -> cluster.store.find(Pod.class, last).isEmpty());
    cluster.isolate(2);
    // The pod that is being replaced holds the update until the isolation is known.
    cluster.servers.crashed.add(last);
    cluster.runAMinute();
    cluster.servers.crashed.clear();
    cluster.runAMinute();
    assertTrue(isRestarted(cluster, last));
    assertFalse(isRestarted(cluster, SERVERS + "0-0"), "the update is paused");

    cluster.delete(Pod.class, last);
    cluster.run(1);

    assertTrue(isRestarted(cluster, last));
  }

  private static boolean isRestarted(SimulatedCluster cluster, String pod) {
    return cluster.pod(pod).getMetadata().getAnnotations().containsKey("restart");
  }

  private static List<Object> templates(SimulatedCluster cluster) {
    return cluster.store.list(StatefulSet.class).stream()
        .<Object>map(set -> set.getSpec().getTemplate())
        .toList();
  }
}
