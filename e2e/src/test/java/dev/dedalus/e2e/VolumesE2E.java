package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real pods find their retained volumes, and notice when a volume is lost. */
@Tag("slow-cluster-faults")
@NeedsCluster(nodes = 3)
class VolumesE2E {
  private static final String NAMESPACE = "volumes";
  private static final String NAME = "store";
  private static final String STORE = "program: {library: quorum-write}\n  goals: {maxPods: %d}";

  /** A single node, which has no peer to recover from. */
  private static final String SINGLE =
      """
      durability: {acceptDataLoss: [%s]}
        program:
          inline: |
            program shop;
            request put(id: int, key: string) -> stored;
            reply stored(id: int);
            component store {
              table items(key: string);
              items(k)     :- put(_, _, k).
              stored@c(id) :~ put(c, id, _).
            }
      """;

  private final TestCluster cluster;
  private final KeyValues store;

  VolumesE2E(TestCluster cluster) {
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
  void aMigratedStoreThatIsCreatedAgainHasItsKeys() throws Exception {
    store.run(NAME, STORE.formatted(6));
    store.fill(NAME);
    store.run(NAME, STORE.formatted(8));
    String migrated = store.activePlan(NAME);

    store.kubectl("delete", "ded", NAME);
    store.run(NAME, STORE.formatted(8));
    assertEquals(migrated, store.activePlan(NAME));
    store.requireAll(NAME);

    store.kubectl("delete", "ded", NAME);
    store.run(NAME, STORE.formatted(6));
    assertNotEquals(migrated, store.activePlan(NAME));
    store.requireAll(NAME);
  }

  @Test
  void replicasThatLoseTheirVolumesOneAtATimeKeepTheKeys() throws Exception {
    store.run(NAME, STORE.formatted(6));
    store.fill(NAME);
    for (int replica = 0; replica < 3; replica++) {
      String node = "replica-" + replica + "-0";
      replaceVolume(node);
      store.kubectl("wait", "--for=condition=Ready", "pod/store-" + node, "--timeout=290s");
    }
    store.requireAll(NAME);
    String events = store.kubectl("get", "events", "--field-selector=reason=ClaimReplaced");
    assertTrue(events.contains("store-replica-0-0"), events);
  }

  @Test
  void aNodeWithoutPeersWaitsUntilItsLossIsAccepted() throws Exception {
    store.run(NAME, SINGLE.formatted(""));

    replaceVolume("store-0-0");

    String stalled = "{.status.conditions[?(@.type==\"Stalled\")].%s}";
    store.await("ded/" + NAME, stalled.formatted("reason") + "=DataLost");
    String message = store.field("ded/" + NAME, stalled.formatted("message"));
    Matcher id = Pattern.compile("add (\"[a-z0-9]+\") to").matcher(message);
    assertTrue(id.find() && message.contains("cause: empty"), message);

    store.run(NAME, SINGLE.formatted(id.group(1)));
    store.kubectl("wait", "--for=condition=Degraded=False", "ded/" + NAME, "--timeout=60s");
  }

  /** Deletes the claim and the pod of a node whose first start is recorded. */
  private void replaceVolume(String node) {
    String pod = "pod/store-" + node;
    String record =
        store
            .kubectl("get", "configmaps", "--selector=dedalus.dev/volumes", "--output=name")
            .strip();
    store.await(record, "{.data.started\\." + node + "}");
    String claim = store.field(pod, "{.spec.volumes[*].persistentVolumeClaim.claimName}");
    store.kubectl("delete", "pvc", claim, "--wait=false");
    store.kubectl("delete", pod);
    store.kubectl("wait", "--for=create", pod, "--timeout=120s");
  }
}
