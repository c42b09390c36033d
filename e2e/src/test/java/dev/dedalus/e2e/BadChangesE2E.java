package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that cannot work, under load: clients get answers, and the status names the cause. */
@NeedsCluster(nodes = 3)
@Tag("slow-cluster-changes")
class BadChangesE2E {
  private static final String NAMESPACE = "bad-changes";
  private static final String HOSTS = "--selector=kubernetes.io/hostname";
  private static final String ROUTERS = "statefulset/store-router";
  private static final int ANSWERS = 20;
  private static final String SPEC =
      "program: {library: quorum-write}\n  access: {routers: {min: 2, max: 2}}\n  ";

  private final TestCluster cluster;
  private final KeyValues store;

  BadChangesE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.store = KeyValues.ofItems(cluster, NAMESPACE);
  }

  @AfterEach
  void cleanUp() {
    cluster.kubectl("uncordon", HOSTS);
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void aRefusedGoalALimitRangeAndCordonedHosts(@TempDir Path directory) throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    store.run("store", SPEC);
    String pods = uids();
    String service = "http://" + store.field("service/store", "{.spec.clusterIP}") + ":8080";

    try (ItemWriters clients = ItemWriters.ofService(cluster, service, 4, 10)) {
      clients.await(ANSWERS);
      store.apply("store", SPEC + "goals: {throughput: 100000000, maxPods: 8}");
      awaitCause("Stalled", "GoalUnreachable");
      clients.await(ANSWERS);

      limitMemory(directory);
      store.apply("store", SPEC + "pods: {resources: {limits: {memory: 2Gi}}}");
      assertTrue(awaitCause("Degraded", "PodsRefused").contains("maximum memory usage"));
      clients.await(ANSWERS);
      store.run("store", SPEC);
      assertEquals(pods, uids());
      assertEquals(List.of(), clients.lost());

      cluster.kubectl("cordon", HOSTS);
      store.kubectl("delete", "pod/store-router-0");
      assertTrue(awaitCause("Degraded", "NoCandidateHost").contains("were unschedulable"));
      String serving = store.field("pod/store-router-1", "{.metadata.uid}");
      store.apply("store", SPEC + "logging: {format: Json}");
      store.await(ROUTERS, "{.spec.updateStrategy.type}=OnDelete");
      store.await(ROUTERS, "{.status.updatedReplicas}=1");
      clients.await(ANSWERS);
      assertEquals(serving, store.field("pod/store-router-1", "{.metadata.uid}"));
      assertEquals("", store.field("pod/store-router-1", "{.metadata.deletionTimestamp}"));

      cluster.kubectl("uncordon", HOSTS);
      store.awaitReady("store");
      store.await(ROUTERS, "{.status.updatedReplicas}=2");
      clients.await(ANSWERS);
    }
  }

  private void limitMemory(Path directory) throws IOException {
    String manifest =
        """
        apiVersion: v1
        kind: LimitRange
        metadata: {name: small}
        spec: {limits: [{type: Container, max: {memory: 1Gi}}]}
        """;
    Path file = Files.writeString(directory.resolve("limits.yaml"), manifest);
    store.kubectl("apply", "--filename", file.toString());
  }

  /** Waits for the reason of a condition, and returns its message. */
  private String awaitCause(String type, String reason) {
    String condition = "{.status.conditions[?(@.type==\"" + type + "\")]";
    store.await("ded/store", condition + ".reason}=" + reason);
    return store.field("ded/store", condition + ".message}");
  }

  private String uids() {
    return store.kubectl("get", "pods", "--output=jsonpath={.items[*].metadata.uid}");
  }
}
