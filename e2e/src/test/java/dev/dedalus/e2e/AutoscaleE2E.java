package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A light load changes nothing. Saturated nodes grow once, and shrink ten minutes after the load
 * has fallen. Each decision is an event with its figures.
 */
@Tag("slow-cluster-autoscale")
@NeedsCluster(nodes = 3)
class AutoscaleE2E {
  private static final String NAMESPACE = "autoscale";
  private static final String NAME = "store";
  private static final int PODS_MAX = 14;
  private static final int LITTLE = 20;

  /** Keeps a small node busy with small steps. */
  private static final int LIGHT = 400;

  /** More than the pods can serve, so that the load always has all its requests in flight. */
  private static final int UNLIMITED = 1_000_000;

  /** Twice the time for which a node must be saturated. */
  private static final long LIGHT_NANOS = TimeUnit.MINUTES.toNanos(4);

  /** A throttled pod must finish JIT compilation before it counts as saturated. */
  private static final long SCALE_UP_NANOS_MAX = TimeUnit.MINUTES.toNanos(15);

  /** During a migration, up to 28 pods and the load share the cores of one host. */
  private static final long FOLLOWED_NANOS_MAX = TimeUnit.MINUTES.toNanos(15);

  /** How long less must be needed before there are fewer pods. */
  private static final long QUIET_SECONDS = 600;

  /** Until the migration to fewer pods begins. */
  private static final long SCALE_DOWN_NANOS_MAX = TimeUnit.MINUTES.toNanos(20);

  /** Each poll starts kubectl, which takes CPU time from the pods. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The nodes are small enough for this host to saturate them, and the router is not. */
  private static final String SPEC =
      """
      program: {library: quorum-write}
        workload: {requests: [{name: put, payloadBytes: 16}]}
        goals: {autoscale: {minPods: 6, maxPods: %d}}
        pods: {resources: {limits: {cpu: 200m}}}
        access: {routers: {resources: {limits: {cpu: "1"}}}}\
      """
          .formatted(PODS_MAX);

  private final TestCluster cluster;
  private final KeyValues store;

  AutoscaleE2E(TestCluster cluster) {
    cluster.require(Capability.NODE_NETWORK);
    this.cluster = cluster;
    this.store = KeyValues.ofItems(cluster, NAMESPACE);
  }

  @BeforeEach
  void installTheOperator() {
    new Charts(cluster).prepare(NAMESPACE);
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void podsFollowTheLoad() throws Exception {
    store.run(NAME, SPEC);
    String address = store.kubectl("get", "service", NAME, "--output=jsonpath={.spec.clusterIP}");
    int before = pods();
    StringBuilder table = new StringBuilder("requests/s  pods  seconds until they are ready\n");
    try (OfferedLoad load = OfferedLoad.start(cluster, 1, address, 8080)) {
      load.offer(LIGHT);
      assertFalse(beginsToChange(before, LIGHT_NANOS), this::resource);

      load.offer(UNLIMITED);
      assertTrue(beginsToChange(before, SCALE_UP_NANOS_MAX), this::resource);
      assertEquals("False NodesSaturated", goal(), this::resource);
      long start = System.nanoTime();
      int grown = awaitOthers(before);
      table.append("%10s  %4d  %d%n".formatted("unlimited", grown, secondsSince(start)));
      assertTrue(grown > before && grown <= 2 * before, table::toString);

      start = System.nanoTime();
      load.offer(LITTLE);
      assertTrue(beginsToChange(grown, SCALE_DOWN_NANOS_MAX), this::resource);
      long decided = secondsSince(start);
      assertEquals("True KeepingUp", goal(), this::resource);
      int shrunk = awaitOthers(grown);
      table.append("%10d  %4d  %d%n".formatted(LITTLE, shrunk, secondsSince(start)));
      assertTrue(shrunk < grown && decided >= QUIET_SECONDS, table::toString);
    } finally {
      System.err.println(table);
      System.err.println(
          store
              .kubectl(
                  "get",
                  "events",
                  "--output=jsonpath={range .items[*]}{.reason}: {.message}{'\\n'}{end}")
              .lines()
              .filter(line -> line.startsWith("Load") || line.startsWith("PlanActive"))
              .toList());
    }
  }

  private static long secondsSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
  }

  private String goal() {
    String condition = ".status.conditions[?(@.type==\"GoalMet\")]";
    return store.field("ded/" + NAME, "{%s.status} {%<s.reason}".formatted(condition));
  }

  private boolean beginsToChange(int before, long nanosMax) {
    for (long start = System.nanoTime(); System.nanoTime() - start < nanosMax; ) {
      if (pods() != before || isMigrating()) {
        return true;
      }
      LockSupport.parkNanos(LOOK_NANOS);
    }
    return false;
  }

  private String resource() {
    return store.kubectl("get", "ded", NAME, "--output=yaml");
  }

  private boolean isMigrating() {
    String reason = "{.status.conditions[?(@.type==\"Reconciling\")].reason}";
    return store.field("ded/" + NAME, reason).equals("Moving");
  }

  private int pods() {
    String pods = store.kubectl("get", "ded", NAME, "--output=jsonpath={.status.pods}");
    return Integer.parseInt(pods.substring(pods.indexOf('/') + 1));
  }

  /** Until there are more pods or fewer, all of them ready. */
  private int awaitOthers(int before) {
    long start = System.nanoTime();
    while (true) {
      String status =
          store.kubectl(
              "get",
              "ded",
              NAME,
              "--output=jsonpath={.status.conditions[?(@.type==\"Ready\")].status}");
      if (status.equals("True") && pods() != before) {
        return pods();
      }
      assertTrue(
          System.nanoTime() - start < FOLLOWED_NANOS_MAX,
          () -> "still " + before + " pods: " + resource());
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }
}
