package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Protocols from the literature run from their manifests, and scale by an edit with their data. */
@Tag("slow-cluster-corpus")
@NeedsCluster(nodes = 3)
class CorpusE2E {
  private static final String NAMESPACE = "corpus";
  private static final Path CORPUS = Repository.ROOT.resolve("optimizer/corpus");

  private final TestCluster cluster;
  private final KeyValues store;

  CorpusE2E(TestCluster cluster) {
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
  void menciusIsDecoupled() throws Exception {
    String name = "mencius";
    createProgram(name, CORPUS.resolve(name + ".ded"));
    store.run(name, spec(name, 4));
    store.fill(name);
    long slot = put(name);

    store.run(name, spec(name, 7));
    String steps = store.field("dedalusplan/" + store.activePlan(name), "{.spec.plan.steps}");
    assertTrue(steps.contains("role-decoupling"), steps);
    // A server replies only after it has applied all earlier slots.
    assertTrue(put(name) > slot);
    String rows = new Plugin(cluster, NAMESPACE).run("query", name, "data", "--output", "json");
    for (int key = 0; key < KeyValues.KEYS; key++) {
      String value = store.found().formatted(key);
      assertEquals(3, rows.lines().filter(row -> row.contains(value)).count(), rows);
    }
  }

  @Test
  void dynamoIsTuned(@TempDir Path folder) throws Exception {
    String name = "dynamo";
    Files.copy(CORPUS.resolve("dynamo.ded"), folder.resolve("dynamo.ded"));
    Path manifest = Files.copy(CORPUS.resolve("dynamo.yaml"), folder.resolve("dynamo.yaml"));
    Plugin.run(
        List.of(
            Repository.ROOT.resolve("dedalus").toString(),
            "tune",
            "--write=1",
            "--timeout",
            "10m",
            manifest.toString()));
    createProgram(name, CORPUS.resolve(name + ".ded"));
    // The four members outnumber the hosts.
    String shared = "\n  allowSharedHosts: true";
    store.run(name, spec(name, 5) + shared);
    store.fill(name);

    createProgram("tuned", folder.resolve("dynamo.ded"));
    String onlyShards =
        "\n  plan: {assumeIndependentKeys: true, rewrites: {disabled: [role-decoupling]}}";
    store.run(name, spec("tuned", 9) + shared + onlyShards);
    assertTrue(Integer.parseInt(store.field("ded/" + name, "{.status.shards}")) > 1);
    store.requireAll(name);
  }

  @Test
  void threePhaseCommitGetsAKeyedGateAndLosesItUnderLoad() throws Exception {
    String name = "threepc";
    createProgram(name, CORPUS.resolve(name + ".ded"));
    store.run(name, spec(name, 5));
    Set<String> committed = ConcurrentHashMap.newKeySet();
    try (RetryingClient http =
            new RetryingClient(
                new CurlTransport(cluster, 1, List.of("--max-time", "35")),
                List.of("http://" + store.field("service/" + name, "{.spec.clusterIP}") + ":8080"),
                new RetryingClient.Policy(30, 100, false, false));
        Load load = new Load(2, 0, (_, random) -> write(http, random, committed))) {
      for (int pods : List.of(8, 5)) {
        load.awaitAnswers(20);
        store.run(name, spec(name, pods));
        String steps = store.field("dedalusplan/" + store.activePlan(name), "{.spec.plan.steps}");
        assertEquals(pods == 8, steps.contains("keyed-decoupling"), steps);
        String analysis = new Plugin(cluster, NAMESPACE).run("explain", name, "--analyze");
        assertTrue(analysis.contains("in single HTTP calls"), analysis);
        assertEquals(pods == 8, analysis.contains("coordinator_turn"), analysis);
      }
      load.awaitAnswers(20);
    }
    assertTrue(committed.size() >= 30, committed.toString());
    // A cohort that a cutover has left without the outcome commits when its timer fires.
    Plugin plugin = new Plugin(cluster, NAMESPACE);
    while (!plugin.run("query", name, "lock", "--output", "json").isBlank()) {
      store.awaitReady(name);
    }
    String rows = plugin.run("query", name, "data", "--output", "json");
    for (String key : committed) {
      assertEquals(3, rows.lines().filter(row -> row.contains(key)).count(), key);
    }
  }

  private static void write(RetryingClient http, SplittableRandom random, Set<String> committed)
      throws Exception {
    String key = "k" + HexFormat.of().toHexDigits(random.nextLong());
    JsonNode reply = http.ask("write", Map.of("key", key, "value", "x"));
    if (reply.path("reply").asText().equals("committed")) {
      committed.add(key);
    }
  }

  private long put(String name) throws Exception {
    try (PortForward router = PortForward.open(cluster, NAMESPACE, name, 8080)) {
      String reply = router.postFields("/v1/requests/put", "{\"key\":\"last\",\"value\":\"x\"}");
      return Long.parseLong(reply.replaceAll("(?s).*\"slot\":(\\d+).*", "$1"));
    }
  }

  private void createProgram(String configMap, Path file) {
    store.kubectl("create", "configmap", configMap, "--from-file=program.ded=" + file);
  }

  private static String spec(String configMap, int pods) {
    return "program: {configMapRef: {name: "
        + configMap
        + ", key: program.ded}}\n  goals: {maxPods: "
        + pods
        + "}";
  }
}
