package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.Faults;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stores are scaled by their manifests alone: every key comes along, and clients are answered. */
@Tag("slow-cluster-migrations")
@NeedsCluster(nodes = 3)
class MoveE2E {
  private static final String NAMESPACE = "move";
  private static final String NAME = "store";
  private static final int TIMEOUT_SECONDS = 120;
  private static final int CLIENTS = 2;
  private static final int ANSWERS = 50;

  private final TestCluster cluster;

  MoveE2E(TestCluster cluster) {
    cluster.require(Capability.NODE_NETWORK);
    this.cluster = cluster;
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
  void everyItemComesAlongAndNoRequestIsLost() throws Exception {
    scale(6, 8);
  }

  @Test
  void everyItemComesAlongEachTime() throws Exception {
    scale(8, 14, 20, 8);
  }

  /** The protocol goes on without it, and the move once it is back. */
  @Test
  void aMachineDiesMeanwhile() throws Exception {
    KeyValues store = KeyValues.ofItems(cluster, NAMESPACE);
    store.run(NAME, spec(8));
    store.fill(NAME);
    String plan = store.activePlan(NAME);
    Machines machines = new Machines(cluster);
    int victim = machines.expendable();
    Faults faults = cluster.faults();
    store.apply(NAME, spec(14));
    store.kubectl(
        "wait",
        "--for=jsonpath={.status.conditions[?(@.type==\"Reconciling\")].reason}=Moving",
        "ded/" + NAME,
        "--timeout=60s");
    faults.kill(victim);
    try {
      machines.await(victim, "Unknown");
    } finally {
      faults.start(victim);
    }
    machines.await(victim, "True");
    store.awaitReady(NAME);
    assertNotEquals(plan, store.activePlan(NAME));
    store.requireAll(NAME);
  }

  private void scale(int first, int... sizes) throws Exception {
    KeyValues store = KeyValues.ofItems(cluster, NAMESPACE);
    store.run(NAME, spec(first));
    store.fill(NAME);
    String service =
        store.kubectl("get", "service", NAME, "--output=jsonpath={.spec.clusterIP}") + ":8080";
    try (ItemWriters clients =
        ItemWriters.ofService(cluster, "http://" + service, CLIENTS, TIMEOUT_SECONDS)) {
      for (int pods : sizes) {
        clients.await(ANSWERS);
        String plan = store.activePlan(NAME);
        store.run(NAME, spec(pods));
        assertNotEquals(plan, store.activePlan(NAME));
        store.requireAll(NAME);
      }
      clients.await(ANSWERS);
      clients.report("migrated " + sizes.length + " times");
      assertEquals(List.of(), clients.lost());
    }
  }

  private static String spec(int pods) {
    return "program: {library: quorum-write}\n  goals: {maxPods: " + pods + "}";
  }
}
