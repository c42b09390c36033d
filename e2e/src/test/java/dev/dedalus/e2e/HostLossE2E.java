package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A host is lost for good, with its local volumes. No other test of this group has four hosts, so
 * none gets the cluster that it damages.
 */
@Tag("slow-cluster-members")
@NeedsCluster(nodes = 4)
class HostLossE2E {
  private static final String NAMESPACE = "host-loss";
  private static final String NODES = "--selector=dedalus.dev/role=node";

  private final TestCluster cluster;
  private final KeyValues store;
  private final Plugin plugin;

  HostLossE2E(TestCluster cluster) {
    cluster.require(Capability.FAULTS);
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
    this.plugin = new Plugin(cluster, NAMESPACE);
  }

  @Test
  void replaceRestoresFullRedundancy() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    store.run("kv", "program: {library: kv}\n  durability: {storageClassName: local}");
    store.fill("kv");
    String host = store.field("pod/kv-replica-0-0", "{.spec.nodeName}");
    List<String> lost = podsWithVolumesOn(host);

    int number = Machines.number(host);
    cluster.faults().kill(number);
    new Machines(cluster).await(number, "Unknown");
    cluster.kubectl("delete", "node", host);
    for (String pod : lost) {
      store.await("pod/" + pod, "{.status.phase}=Pending");
      assertTrue(plugin.run("replace", "kv", pod).contains("has recovered on a new volume"));
    }

    store.awaitReady("kv");
    assertEquals(List.of(), podsWithVolumesOn(host));
    // From here on, all data is in replicas that were rebuilt.
    plugin.run("replace", "kv", "replica-1-0", "--allow-ready");
    plugin.run("replace", "kv", "replica-2-0", "--allow-ready");
    store.requireAll("kv");
  }

  private List<String> podsWithVolumesOn(String host) {
    return store
        .kubectl("get", "pods", NODES, "--field-selector=spec.nodeName=" + host, "--output=name")
        .lines()
        .map(line -> line.substring("pod/".length()))
        .filter(pod -> !pod.contains("proposer"))
        .toList();
  }
}
