package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.history.Porcupine;
import dev.dedalus.history.StoreHistory;
import dev.dedalus.history.StoreOperation;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.load.RetryingClient.Policy;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of {@code raft} during a cutover, without faults and with them. */
@Tag("slow-cluster-cutover")
@NeedsCluster(nodes = 3)
class CutoverE2E {
  private static final String NAMESPACE = "cutover";
  private static final String NAME = "store";
  private static final String STORE =
      """
      program: {library: raft}
        goals: {maxPods: %d}
        access: {routers: {min: 2, max: 2}%s}
      """;
  private static final String SECURED =
      ", tls: {}, rules: [{serviceAccounts: [" + NAMESPACE + "/default], requests: ['*']}]";

  private static final int CLIENTS = 2;
  private static final int KEYS = 5;
  private static final int ANSWERS = 40;
  private static final int LARGE_VALUES = 500;
  private static final String LARGE_VALUE = "x".repeat(100_000);
  private static final Duration THINK_TIME = Duration.ofMillis(200);

  private final TestCluster cluster;
  private final KeyValues store;
  private final SecuredProtocol protocol;
  private final Queue<StoreOperation> history = new ConcurrentLinkedQueue<>();
  private final AtomicLong values = new AtomicLong();
  private final long originNanos = System.nanoTime();

  @TempDir private Path folder = Path.of("");

  CutoverE2E(TestCluster cluster) {
    cluster.require(Capability.NODE_NETWORK);
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
    this.protocol = new SecuredProtocol(store, NAME);
  }

  @BeforeEach
  void installTheOperator() {
    new Charts(cluster).prepare(NAMESPACE);
    Namespaces.useOptimizingJit(cluster, NAMESPACE);
  }

  @AfterEach
  void deleteAll() {
    policies().allowAll();
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void noRequestFailsInAMigrationOrARollingUpdate() throws Exception {
    store.run(NAME, STORE.formatted(5, SECURED));
    protocol.awaitTlsReason("MutualTls");
    String plan = store.activePlan(NAME);
    try (RetryingClient http = securedClient()) {
      Load.complete(
          CLIENTS,
          LARGE_VALUES,
          (_, key) -> http.ask("put", Map.of("key", "large" + key, "value", LARGE_VALUE)));
      try (Load clients = new Load(CLIENTS, 0, (client, random) -> ask(http, client, random))) {
        observe(clients, "from 5 to 8 pods", STORE.formatted(8, SECURED));
        System.err.println(protocol.status("cutover"));
        assertNotEquals(plan, store.activePlan(NAME));
        assertEquals(List.of(), http.failures());
        assertTrue(Long.parseLong(protocol.status("cutover.relayedBytes").strip()) < 1_000_000);

        String pods = protocol.incarnations();
        String update = STORE.formatted(8, SECURED) + "  logging: {format: Json}";
        observe(clients, "rolling update", update);
        assertNotEquals(pods, protocol.incarnations());
      }
      for (int key = 0; key < LARGE_VALUES; key += 25) {
        JsonNode reply = http.ask("get", Map.of("key", "large" + key));
        assertEquals(LARGE_VALUE, reply.at("/fields/value").asText());
      }
      assertEquals(List.of(), http.failures());
    }
    checkHistory();
  }

  /** Applies a spec, and prints the waits that the performance page quotes. */
  private void observe(Load clients, String change, String spec) throws Exception {
    clients.awaitAnswers(ANSWERS);
    var _ = clients.takeWaits();
    store.apply(NAME, spec);
    awaitSettled();
    clients.awaitAnswers(ANSWERS);
    System.err.println(change + ": " + clients.takeWaits());
  }

  private void awaitSettled() throws Exception {
    String generation = store.field("ded/" + NAME, "{.metadata.generation}");
    protocol.await(
        "one plan that is ready",
        () ->
            protocol.status("observedGeneration").equals(generation)
                && protocol.status("conditions[?(@.type==\"Ready\")].status").equals("True")
                && store.field("pods", "{.items[*].metadata.deletionTimestamp}").isBlank());
  }

  @Test
  void theHistoryIsLinearizableWhateverFailsDuringTheCutover() throws Exception {
    String cutOff = NAME + "-router-1";
    policies().deny("cut-off-router", "pods/portforward", "request.name != '" + cutOff + "'");
    policies().denyDecisions();
    store.run(NAME, STORE.formatted(5, ""));
    String plan = store.activePlan(NAME);
    try (RetryingClient service = retryingClient(protocol.serviceAddress());
        RetryingClient direct =
            retryingClient(protocol.address(cutOff) + ":8080", protocol.serviceAddress());
        Load clients =
            new Load(
                2 * CLIENTS,
                0,
                (client, random) -> ask(client % 2 == 0 ? direct : service, client, random))) {
      clients.awaitAnswers(ANSWERS);
      store.apply(NAME, STORE.formatted(8, ""));
      String node = NAME + "-server-0-0";
      awaitFence(node);
      store.kubectl("delete", "pod", node);
      awaitFence(node);
      cluster.kubectl(
          "delete", "pods", "--all", "--namespace=" + Charts.NAMESPACE, "--force", "--wait=false");
      assertEquals(plan, store.activePlan(NAME));

      long killedNanos = System.nanoTime();
      policies().allowDecisions();
      clients.awaitAnswers(1);
      System.err.println(
          "the next operator lifted the fences after "
              + Duration.ofNanos(System.nanoTime() - killedNanos).toSeconds()
              + " s");
      protocol.await("the commit", () -> !plan.equals(store.activePlan(NAME)));
      store.kubectl("delete", "pod", node, "--ignore-not-found", "--wait=false");
      awaitSettled();
      clients.awaitAnswers(ANSWERS);
      assertTrue(Long.parseLong(protocol.status("cutover.attempt").strip()) > 1);
    }
    checkHistory();
  }

  private AdmissionPolicies policies() {
    return new AdmissionPolicies(cluster, NAMESPACE, folder);
  }

  private void awaitFence(String pod) throws Exception {
    protocol.await("the fence of " + pod, () -> readiness(pod).contains("is fenced by attempt 1"));
  }

  private String readiness(String pod) throws Exception {
    String address =
        store.kubectl("get", "pod", pod, "--ignore-not-found", "--output=jsonpath={.status.podIP}");
    if (address.isBlank()) {
      return "";
    }
    List<String> curl = protocol.besidePod(pod);
    curl.addAll(
        List.of(
            "bash",
            "-c",
            "curl --silent --noproxy '*' --max-time 5 http://" + address + ":9400/readyz || true"));
    return Plugin.run(curl);
  }

  private RetryingClient securedClient() throws IOException {
    Path bundle = folder.resolve("ca.crt");
    var _ = protocol.copyBundle(bundle);
    String audience = "--audience=dedalus:" + NAMESPACE + "/" + NAME;
    String token = store.kubectl("create", "token", "default", audience).strip();
    List<String> options = new ArrayList<>(List.of("--cacert", bundle.toString()));
    options.addAll(List.of("--connect-to", "::" + protocol.serviceAddress(), "--max-time", "65"));
    options.addAll(List.of("--header", "Authorization: Bearer " + token));
    return new RetryingClient(
        new CurlTransport(cluster, 1, options),
        List.of("https://" + protocol.host() + ":8080"),
        new Policy(60, 0, false, false));
  }

  /** With two addresses, the client alternates between them after each failure. */
  private RetryingClient retryingClient(String... addresses) {
    return new RetryingClient(
        new CurlTransport(cluster, 1, List.of("--connect-timeout", "2", "--max-time", "5")),
        List.of(addresses).stream().map("http://"::concat).toList(),
        new Policy(3, 100, true, true));
  }

  private void ask(RetryingClient http, int client, SplittableRandom random) throws Exception {
    LockSupport.parkNanos(THINK_TIME.toNanos());
    String key = "key" + random.nextInt(KEYS);
    String value = random.nextBoolean() ? "value" + values.incrementAndGet() : "";
    String operation = value.isEmpty() ? "get" : "put";
    long start = System.nanoTime() - originNanos;
    JsonNode reply =
        http.ask(
            operation, value.isEmpty() ? Map.of("key", key) : Map.of("key", key, "value", value));
    String answer = reply.path("reply").asText() + " " + reply.at("/fields/value").asText();
    long end = System.nanoTime() - originNanos;
    history.add(new StoreOperation(client, operation, key, value, start, end, answer.strip()));
  }

  private void checkHistory() throws Exception {
    StoreHistory all = new StoreHistory(List.copyOf(history));
    Path file = folder.resolve("history.json");
    all.write(file);
    all.assertLinearizable();
    if (Porcupine.isThere()) {
      assertEquals("Ok", new Porcupine(Repository.ROOT.resolve("e2e/histories")).judge(file));
    }
  }
}
