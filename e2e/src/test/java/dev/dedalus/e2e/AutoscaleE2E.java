package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.e2e.WrkPuts.Shape;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The autoscaler and {@code GoalMet} under the loads of wrk. Low CPU limits let one host saturate a
 * pod.
 */
@Tag("slow-cluster-autoscale")
@NeedsCluster(nodes = 3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AutoscaleE2E {
  private static final String NAMESPACE = "autoscale";
  private static final String FIRST = "1s 1p 1r";
  private static final Shape FOUR_CLIENTS = new Shape(4, 1_000, 0, 0);
  private static final Shape HOT_KEY = new Shape(512, 1, 0, 0);
  private static final Shape MANY_CLIENTS = new Shape(512, 1_000, 0, 0);
  private static final Shape GROWING = new Shape(1, 1_000, 20, 8_000);

  /** Longer than a pod must be saturated. */
  private static final Duration WINDOW = Duration.ofSeconds(130);

  /** The time in which {@link #GROWING} fills a node so far that it splits. */
  private static final Duration FILLING = Duration.ofMinutes(11);

  private final TestCluster cluster;
  private final KeyValues namespace;

  AutoscaleE2E(TestCluster cluster) {
    cluster.require(Capability.NODE_NETWORK);
    this.cluster = cluster;
    this.namespace = new KeyValues(cluster, NAMESPACE);
  }

  @BeforeAll
  void installTheOperator() {
    new Charts(cluster).prepare(NAMESPACE);
    Namespaces.useOptimizingJit(cluster, NAMESPACE);
  }

  @AfterAll
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  @Order(1)
  void onlyWarmNodesThatManyKeysSaturateSplit() throws Exception {
    ScaledStore store = ScaledStore.apply(namespace, "nodes", "200m", "1");
    try (var _ = store.load(MANY_CLIENTS)) {
      store.observe("a cold start", WINDOW);
      assertEquals("Unknown Measuring", store.goal());
    }
    try (var _ = store.load(FOUR_CLIENTS)) {
      store.awaitGoal("True KeepingUp");
      store.observe("four clients", WINDOW);
      assertEquals("True KeepingUp", store.goal());
    }
    try (var _ = store.load(HOT_KEY)) {
      store.awaitGoal("False HotKey");
    }
    assertFalse(store.hasTarget());

    try (var _ = store.load(MANY_CLIENTS)) {
      store.await("a target", store::hasTarget);
      assertEquals("False NodesSaturated", store.goal());
      store.await("a split", () -> store.size().startsWith("2s 2p"));
    }
  }

  @Test
  @Order(2)
  void routersAndDataGrowAndASlowDiskIsReported() throws Exception {
    ScaledStore routers = ScaledStore.apply(namespace, "routers", "1", "200m");
    ScaledStore data = ScaledStore.apply(namespace, "data", "1", "1");
    ScaledStore disk = ScaledStore.apply(namespace, "disk", "1", "1");
    try (var _ = routers.load(MANY_CLIENTS);
        WrkPuts growing = data.load(GROWING)) {
      try (var _ = disk.load(FOUR_CLIENTS);
          var _ = SlowFsyncs.of(namespace, disk.name())) {
        disk.awaitGoal("Unknown SlowDisk");
        assertFalse(disk.hasTarget());
        assertEquals(FIRST, disk.size());
      }
      namespace.kubectl("delete", "ded", disk.name(), "--wait=false");

      routers.await("a second router", () -> routers.size().equals("1s 1p 2r"));
      namespace.awaitReady(routers.name());
      routers.await(
          "load on both routers",
          () ->
              routers.routerCounters("dedalus_client_requests_total").stream()
                      .filter(count -> count > 10_000)
                      .count()
                  == 2);
      assertFalse(routers.hasTarget());

      data.await("a split", FILLING, () -> data.size().startsWith("2s 2p"));
      data.awaitGoal("True KeepingUp");
      growing.requireRunning();
    }
  }

  /** The ten quiet minutes have passed during the previous test. */
  @Test
  @Order(3)
  void idleNodesShrink() {
    ScaledStore store = new ScaledStore(namespace, "nodes");
    store.await("fewer pods", () -> !store.size().startsWith("2s 2p"));
    assertTrue(store.size().startsWith("2s 1p"), store.size());
  }
}
