package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The durable {@code kv} gains shards by a change of {@code maxPods}, and keeps them afterwards.
 */
@Tag("slow-cluster-migrations")
@NeedsCluster(nodes = 3)
class ShardsE2E {
  private static final String NAMESPACE = "shards";
  private static final String NAME = "store";
  private static final String PROTOCOL = "ded/" + NAME;
  private static final String KV = "program: {library: kv}\n  goals: {maxPods: %d}";

  /** Enough for several shards, and few enough for two cores to run both plans at once. */
  private static final int SHARDED_PODS = 16;

  private final TestCluster cluster;
  private final KeyValues store;

  ShardsE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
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
  void everyKeySurvivesASplitItsRevertAndARestore(@TempDir Path temporary) throws Exception {
    store.run(NAME, KV.formatted(9));
    assertEquals(1, shards());
    store.fill(NAME);

    store.run(NAME, KV.formatted(SHARDED_PODS));
    int shards = shards();
    assertTrue(shards > 1, "shards: " + shards);
    store.requireAll(NAME);

    store.run(NAME, KV.formatted(9));
    assertEquals(shards, shards());
    assertEquals("9/9", store.field(PROTOCOL, "{.status.pods}"));
    store.requireAll(NAME);

    restoreBackup(temporary.resolve("store.backup"));
    assertEquals(String.valueOf(shards), store.field("ded/copy", "{.status.shards}").strip());
    store.requireAll("copy");
  }

  /** Restores into a manifest that would have one shard by itself. */
  private void restoreBackup(Path file) throws Exception {
    Plugin plugin = new Plugin(cluster, NAMESPACE);
    String taken = plugin.run("backup", NAME, "-o", file.toString(), "--output", "json");
    String id = new ObjectMapper().readTree(taken).path("id").asText();
    store.kubectl("delete", PROTOCOL);
    store.apply("copy", KV.formatted(9) + "\n  restore: {backup: " + id + "}");
    store.await("ded/copy", "{.status.activePlan}");
    plugin.run("restore", "copy", file.toString());
    store.awaitReady("copy");
  }

  private int shards() {
    return Integer.parseInt(store.field(PROTOCOL, "{.status.shards}").strip());
  }
}
