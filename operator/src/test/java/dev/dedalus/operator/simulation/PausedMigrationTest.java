package dev.dedalus.operator.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pause that arrives between any two writes of a commit leaves the routers of one plan. */
@Tag("slow-administration")
class PausedMigrationTest {
  private static final int WRITES_MAX = 200;

  @Test
  void theRoutersOfOnePlanRemain() {
    int steps = stepsUntilCommit();
    boolean hasDeletedRouters = false;
    for (int writes = 0; !hasDeletedRouters; writes++) {
      assertTrue(writes < WRITES_MAX, "the commit never deletes the old routers");
      SimulatedCluster cluster = growing();
      cluster.run(steps - 1);
      cluster.restartOperator(writes);
      cluster.runWithoutOperator();
      hasDeletedRouters = routerSets(cluster) == 1;
      cluster.edit("paused: true");
      cluster.run(10);
      assertEquals(1, routerSets(cluster), "paused after " + writes + " writes");
    }
  }

  private static int stepsUntilCommit() {
    SimulatedCluster cluster = growing();
    String old = cluster.protocol().getStatus().activePlan();
    return cluster.await(() -> !Objects.equals(old, cluster.protocol().getStatus().activePlan()));
  }

  private static SimulatedCluster growing() {
    SimulatedCluster cluster = new SimulatedCluster("{}");
    cluster.edit(SimulatedCluster.GROW);
    return cluster;
  }

  private static int routerSets(SimulatedCluster cluster) {
    return cluster.uids(StatefulSet.class, "router").size();
  }
}
