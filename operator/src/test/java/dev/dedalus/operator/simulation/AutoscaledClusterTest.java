package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.SimulatedCluster.SERVERS;
import static dev.dedalus.operator.simulation.SimulatedCluster.STEPS_PER_MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.validate.ScalingTarget;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the reconciler applies the autoscaler's decisions, which {@code AutoscalingTest} covers. */
@Tag("tier-2")
class AutoscaledClusterTest {
  private static SimulatedCluster saturated(int maxPods, String nodeCpu, String routerCpu) {
    SimulatedCluster cluster =
        new SimulatedCluster(
            """
            goals: {maxPods: null, autoscale: {minPods: 4, maxPods: %d}}
            pods: {resources: {limits: {cpu: %s}}}
            access: {routers: {resources: {limits: {cpu: %s}}}}
            """
                .formatted(maxPods, nodeCpu, routerCpu));
    cluster.load.demand = Double.MAX_VALUE;
    return cluster;
  }

  @Test
  void aNewTargetWithTheSamePlanKeepsTheProtocolReady() {
    SimulatedCluster cluster = saturated(4, "250m", "1000m");
    cluster.unreadyReconciles = 0;
    cluster.run(3 * STEPS_PER_MINUTE);

    assertNotEquals(ScalingTarget.NONE, ScalingTarget.of(cluster.protocol().getStatus()));
    assertEquals(0, cluster.unreadyReconciles);
    String goal = cluster.protocol().getStatus().condition(ConditionType.GoalMet).toString();
    assertTrue(goal.contains("raise maxPods"), goal);
  }

  @Test
  void saturatedNodesMigrateToTwoShards() {
    SimulatedCluster cluster = saturated(8, "250m", "1000m");

    cluster.await(() -> Objects.equals(cluster.protocol().getStatus().shards(), 2));
    cluster.load.demand = 0;

    cluster.awaitReason(ConditionType.GoalMet, Reason.KeepingUp);
    assertEquals(6, cluster.uids(Pod.class, SERVERS).size());
  }

  @Test
  void aRouterIsAddedBesideTheRunningPods() {
    SimulatedCluster cluster = saturated(8, "1000m", "250m");
    cluster.load.run = "unlimited";
    List<String> before = cluster.uids(Pod.class, "");

    cluster.await(() -> "5/5".equals(cluster.protocol().getStatus().pods()));

    assertEquals(2, cluster.uids(Pod.class, "router").size());
    assertTrue(cluster.uids(Pod.class, "").containsAll(before));
  }
}
