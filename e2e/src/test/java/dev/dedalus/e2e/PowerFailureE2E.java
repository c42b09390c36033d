package dev.dedalus.e2e;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.testcluster.Faults;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All pods of a store end at once: it has every key when they are back, and so has a copy. */
@NeedsCluster(nodes = 3)
class PowerFailureE2E {
  private static final String NAMESPACE = "power";

  private final TestCluster cluster;
  private final KeyValues store;

  @TempDir private Path temporary = Path.of("");

  PowerFailureE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
  }

  @BeforeEach
  void startTheStore() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    store.apply("kv", "program: {library: kv}");
    store.awaitReady("kv");
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Tag("slow-cluster-faults")
  @Test
  void everyKeyIsThereWhenAllPodsHaveEndedAtOnce() throws Exception {
    store.fill("kv");
    store.kubectl(
        "delete", "pods", "--selector=dedalus.dev/protocol=kv", "--force", "--grace-period=0");
    store.kubectl("wait", "--for=jsonpath={.status.pods}=9/9", "ded/kv", "--timeout=240s");
    store.requireAll("kv");
  }

  @Tag("slow-cluster-changes")
  @Test
  void everyKeyIsInACopyWithMorePods() throws Exception {
    store.fill("kv");
    Plugin plugin = new Plugin(cluster, NAMESPACE);
    Path file = temporary.resolve("kv.backup");
    String taken = plugin.run("backup", "kv", "-o", file.toString(), "--output", "json");
    String id = new ObjectMapper().readTree(taken).path("id").asText();
    store.kubectl("delete", "ded/kv");
    store.apply(
        "copy", "program: {library: kv}\n  goals: {maxPods: 10}\n  restore: {backup: " + id + "}");
    store.kubectl("wait", "--for=jsonpath={.status.activePlan}", "ded/copy", "--timeout=120s");
    plugin.run("restore", "copy", file.toString());
    store.awaitReady("copy");
    store.requireAll("copy");
  }

  /** Volumes of this cluster are on one machine each, so what was there is gone. */
  @Tag("slow-cluster-faults")
  @Test
  void everyKeyIsThereWhenAMachineHasDiedForGood() throws Exception {
    store.fill("kv");
    int alive =
        Integer.parseInt(
            store
                .kubectl(
                    "get",
                    "pods",
                    "--selector=dedalus.dev/role=router",
                    "--output=jsonpath={.items[0].spec.nodeName}")
                .substring("node-".length()));
    Faults faults = cluster.faults();
    int victim = alive % 3 + 1;
    faults.kill(victim);
    try {
      store.requireAll("kv");
    } finally {
      faults.start(victim);
    }
  }
}
