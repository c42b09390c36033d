package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The procedures of docs/operate/failures.md for one lost disk and for the loss of a quorum. */
@Tag("slow-cluster-faults")
@NeedsCluster(nodes = 3)
class ReplaceE2E {
  private static final String NAMESPACE = "replace";
  private static final String KV = "program: {library: kv}";

  private final TestCluster cluster;
  private final KeyValues store;
  private final Plugin plugin;

  ReplaceE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
    this.plugin = new Plugin(cluster, NAMESPACE);
  }

  @BeforeEach
  void start() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    store.run("kv", KV);
    store.fill("kv");
  }

  @AfterEach
  void deleteNamespace() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void everyKeyOutlivesTheVolumesOfAllReplicas() throws Exception {
    for (String node : List.of("replica-0-0", "replica-1-0", "replica-2-0", "acceptor-0-0")) {
      String claim = claim("kv-" + node);
      String before = store.field(claim, "{.metadata.uid}");
      plugin.run("replace", "kv", node, "--allow-ready");
      assertNotEquals(before, store.field(claim, "{.metadata.uid}"));
    }
    store.awaitReady("kv");
    store.requireAll("kv");
  }

  @Test
  void afterTheLossOfAQuorumOnlyTheWritesSinceTheBackupAreLost(@TempDir Path directory)
      throws Exception {
    String file = directory.resolve("kv.backup").toString();
    String taken = plugin.run("backup", "kv", "-o", file, "--output", "json");
    String id = new ObjectMapper().readTree(taken).path("id").asText();
    send("kv", "put", "{\"key\":\"k0\",\"value\":\"after the backup\"}");
    List<String> lost = List.of("kv-acceptor-0-0", "kv-acceptor-1-0");
    store.kubectl("delete", "--wait=false", claim(lost.get(0)), claim(lost.get(1)));
    store.kubectl("delete", "pod", lost.get(0), lost.get(1));

    assertThrows(IOException.class, () -> send("kv", "get", "{\"key\":\"k1\"}"));
    String last = claim("kv-acceptor-2-0");
    assertThrows(
        AssertionError.class, () -> plugin.run("replace", "kv", "acceptor-2-0", "--allow-ready"));
    assertEquals("", store.field(last, "{.metadata.deletionTimestamp}"));

    store.kubectl("delete", "ded/kv");
    store.apply("copy", KV + "\n  restore: {backup: " + id + "}");
    store.await("ded/copy", "{.status.activePlan}");
    plugin.run("restore", "copy", file);
    store.awaitReady("copy");
    store.requireAll("copy");
    assertTrue(send("copy", "get", "{\"key\":\"k0\"}").contains("\"v0\""));
  }

  private String send(String name, String request, String fields) throws Exception {
    try (PortForward router = PortForward.open(cluster, NAMESPACE, name, 8080)) {
      return router.postFields("/v1/requests/" + request, fields);
    }
  }

  private String claim(String pod) {
    return "pvc/" + store.field("pod/" + pod, "{.spec.volumes[*].persistentVolumeClaim.claimName}");
  }
}
