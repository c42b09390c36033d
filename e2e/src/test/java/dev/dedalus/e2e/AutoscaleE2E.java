package dev.dedalus.e2e;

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
 * Pods follow a load that rises in steps and, ten minutes later, one that has fallen; each decision
 * is an event with its figures.
 */
@Tag("slow-cluster-autoscale")
@NeedsCluster(nodes = 3)
class AutoscaleE2E {
  private static final String NAMESPACE = "autoscale";
  private static final String NAME = "store";
  private static final int[] RATES = {4_000, 12_000};

  /** A fast host serves a rate with the pods that it has, so the rate rises by half this often. */
  private static final long RAISE_NANOS = TimeUnit.SECONDS.toNanos(100);

  private static final int RAISES_MAX = 4;
  private static final int PODS_MAX = 14;
  private static final int LITTLE = 100;

  /** During a migration, up to 28 pods and the load share the cores of one host. */
  private static final long FOLLOWED_NANOS_MAX = TimeUnit.MINUTES.toNanos(15);

  /** How long less must be needed before there are fewer pods. */
  private static final long QUIET_SECONDS = 600;

  /** Until the migration to fewer pods begins. */
  private static final long SCALE_DOWN_NANOS_MAX = TimeUnit.MINUTES.toNanos(15);

  /** Each poll starts kubectl, which takes CPU time from the pods. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Small pods: a load that this machine can make is one for them. */
  private static final String SPEC =
      """
      program: {library: quorum-write}
        workload: {requests: [{name: put, payloadBytes: 16}]}
        goals: {autoscale: {minPods: 6, maxPods: %d}}
        pods: {resources: {limits: {cpu: 300m}}}\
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
      int rate = 0;
      for (int least : RATES) {
        rate = offerUntilThePlanChanges(load, Math.max(least, rate * 2), before);
        long start = System.nanoTime();
        int now = awaitOthers(before);
        assertTrue(now > before, table::toString);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
        table.append("%10d  %4d  %d%n".formatted(rate, now, seconds));
        before = now;
        if (now == PODS_MAX) {
          // A pod that still compiles at its CPU limit counts as saturated, so one step may
          // suffice.
          break;
        }
      }
      long start = System.nanoTime();
      load.offer(LITTLE);
      assertTrue(beginsToChange(before, SCALE_DOWN_NANOS_MAX), this::resource);
      long decided = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
      System.err.println("the scale-down began after " + decided + " s");
      int now = awaitOthers(before);
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
      table.append("%10d  %4d  %d%n".formatted(LITTLE, now, seconds));
      assertTrue(now < before && decided >= QUIET_SECONDS, table::toString);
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

  /** Returns the rate at which the operator began to change the plan. */
  private int offerUntilThePlanChanges(OfferedLoad load, int first, int before) {
    int rate = first;
    for (int raises = 0; raises <= RAISES_MAX; raises++, rate += rate / 2) {
      load.offer(rate);
      if (beginsToChange(before, RAISE_NANOS)) {
        return rate;
      }
    }
    throw new AssertionError("still " + before + " pods: " + resource());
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
