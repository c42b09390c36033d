package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.testcluster.TestClusterException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Zones with a real scheduler, and Prometheus's access under enforced NetworkPolicies. */
@Tag("slow-cluster-install")
@NeedsCluster(nodes = 3)
class ZonesAndScrapingE2E {
  private static final String NAMESPACE = "zoned";
  private static final String ZONE = "topology.kubernetes.io/zone";
  private static final String STORE = "program: {library: quorum-write}\n  ";

  private final TestCluster cluster;
  private final KeyValues store;

  ZonesAndScrapingE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.store = KeyValues.ofItems(cluster, NAMESPACE);
  }

  @BeforeEach
  void install() {
    new Charts(cluster).prepare(NAMESPACE);
  }

  @AfterEach
  void cleanUp() {
    Namespaces.delete(cluster, NAMESPACE);
    cluster.kubectl("label", "nodes", "--all", ZONE + "-");
  }

  @Test
  void requiredSpreadingWaitsForAThirdZone() throws Exception {
    label(1, "a");
    label(2, "b");
    label(3, "b");
    store.apply("strict", STORE + "zones: {spread: Required}");
    store.await("ded/strict", condition("Degraded", "reason") + "=NoCandidateHost");
    String message = store.field("ded/strict", condition("Degraded", "message"));
    assertTrue(message.contains("spec.zones"), message);
    store.kubectl("delete", "ded/strict");

    store.run("loose", STORE + "zones: {spread: Preferred}");
    store.await("ded/loose", condition("ZoneRedundant", "reason") + "=QuorumInOneZone");
    store.kubectl("delete", "ded/loose");

    label(3, "c");
    store.run("spread", STORE + "zones: {spread: Required}\n  access: {routers: {min: 2}}");
    store.await("ded/spread", condition("ZoneRedundant", "reason") + "=SpreadOverZones");
  }

  @Test
  void onlyPrometheusReachesTheMetrics() throws Exception {
    store.run("store", STORE + "logging: {format: Json}");
    String selector = "--selector=dedalus.dev/protocol=store";
    String uids = "--output=jsonpath={.items[*].metadata.uid}";
    String before = store.kubectl("get", "pods", selector, uids);
    new Charts(cluster)
        .installOperator(
            "--set=monitoring.prometheus.namespace=" + NAMESPACE,
            "--set=monitoring.prometheus.podLabels.run=prometheus");
    store.await(
        "networkpolicy/store-replica-part",
        "{.spec.ingress[-1:].from[0].podSelector.matchLabels.run}=prometheus");
    for (String pod : new String[] {"prometheus", "other"}) {
      store.kubectl("run", pod, "--image=testcluster.local/busybox:1", "--", "sleep", "3600");
      store.kubectl("wait", "--for=condition=Ready", "pod/" + pod, "--timeout=120s");
    }
    String url =
        "http://" + store.field("pod/store-replica-0-0", "{.status.podIP}") + ":9400/metrics";
    String retries =
        "for i in $(seq 20); do timeout 3 wget -qO- " + url + " && exit; sleep 1; done; exit 1";
    String metrics = store.kubectl("exec", "prometheus", "--", "sh", "-c", retries);
    assertTrue(metrics.contains("dedalus_wal_fsync_seconds_bucket"), metrics);
    assertThrows(
        TestClusterException.class,
        () ->
            store.kubectl(
                "exec", "other", "--", "sh", "-c", "timeout 3 wget -qO- " + url + " || exit 1"));
    assertEquals(before, store.kubectl("get", "pods", selector, uids), "no pod has restarted");
  }

  private void label(int machine, String zone) {
    cluster.kubectl("label", "node", Machines.name(machine), "--overwrite", ZONE + "=" + zone);
  }

  private static String condition(String type, String field) {
    return "{.status.conditions[?(@.type==\"" + type + "\")]." + field + "}";
  }
}
