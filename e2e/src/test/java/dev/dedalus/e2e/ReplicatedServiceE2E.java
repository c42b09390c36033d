package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.load.RetryingClient.Policy;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An inline replicated service changes and grows by its manifest alone, and loses no key. */
@Tag("slow-cluster-changes")
@NeedsCluster(nodes = 3)
class ReplicatedServiceE2E {
  private static final String NAMESPACE = "replicated-service";
  private static final String NAME = "notes";
  private static final int CLIENTS = 4;
  private static final int KEYS_PER_STAGE = 50;
  private static final int DEFAULT_STARS = 3;

  /** Leaves the CPU to the pods that start, and keeps the keys few enough to read them all. */
  private static final Duration WRITE_PAUSE = Duration.ofMillis(500);

  /** A retry needs no idempotency key, because each key only ever gets one text. */
  private static final Policy RETRIES = new Policy(10, 100, false, false);

  private static final String FIRST =
      """
      program notes;
      request put(id: int, key: string, text: string) sharded by key -> stored;
      request get(id: int, key: string) sharded by key -> found, absent;
      request remove(id: int, key: string) sharded by key -> stored;
      reply stored(id: int);
      reply found(id: int, text: string);
      reply absent(id: int);
      service server survives 1 {
        table notes(key: string, text: string) key (key) sharded by key;
        notes(k, t)        :+ put(_, _, k, t).
        stored@c(id)       :~ put(c, id, _, _).
        found@c(id, t)     :~ get(c, id, k), notes(k, t).
        absent@c(id)       :~ get(c, id, k), !notes(k, _).
        delete notes(k, _) :+ remove(_, _, k).
        stored@c(id)       :~ remove(c, id, _).
      }
      """;

  /** Adds the column {@code stars}, and the request {@code star}. */
  private static final String SECOND =
      """
      program notes;
      request put(id: int, key: string, text: string) sharded by key -> stored;
      request get(id: int, key: string) sharded by key -> found, absent;
      request remove(id: int, key: string) sharded by key -> stored;
      request star(id: int, key: string) sharded by key -> starred, absent;
      reply stored(id: int);
      reply found(id: int, text: string);
      reply absent(id: int);
      reply starred(id: int, stars: int);
      service server survives 1 {
        table notes(key: string, text: string, stars: int = 3) key (key) sharded by key;
        notes(k, t, 0)        :+ put(_, _, k, t).
        stored@c(id)          :~ put(c, id, _, _).
        found@c(id, t)        :~ get(c, id, k), notes(k, t, _).
        absent@c(id)          :~ get(c, id, k), !notes(k, _, _).
        delete notes(k, _, _) :+ remove(_, _, k).
        stored@c(id)          :~ remove(c, id, _).
        notes(k, t, n + 1)    :+ star(_, _, k), notes(k, t, n).
        starred@c(id, n + 1)  :~ star(c, id, k), notes(k, _, n).
        absent@c(id)          :~ star(c, id, k), !notes(k, _, _).
      }
      """;

  private final TestCluster cluster;
  private final KeyValues store;
  private final SecuredProtocol protocol;
  private final AtomicInteger keys = new AtomicInteger();

  ReplicatedServiceE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
    this.protocol = new SecuredProtocol(store, NAME);
  }

  @BeforeEach
  void startOnFourPods() throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    apply(FIRST, 4);
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void itGainsARequestAColumnAndShardsUnderLoad() throws Exception {
    try (RetryingClient http = client(RETRIES);
        RetryingClient once = client(new Policy(10, 100, true, false))) {
      var _ = http.ask("put", Map.of("key", "old", "text", "before the column"));
      try (Load writers = new Load(CLIENTS, 0, (_, _) -> writeNewKey(http))) {
        writers.awaitAnswers(KEYS_PER_STAGE);

        apply(SECOND, 4);
        assertEquals(DEFAULT_STARS + 1, star(once, "old"));
        writers.awaitAnswers(KEYS_PER_STAGE);

        apply(SECOND, 8);
        assertTrue(Integer.parseInt(protocol.status("shards").strip()) > 1);
        assertEquals(DEFAULT_STARS + 2, star(once, "old"));
        writers.awaitAnswers(KEYS_PER_STAGE);
        System.err.printf("%d keys, %s, %s%n", keys.get(), http.summary(), writers.takeWaits());
      }
      // All keys are acknowledged once the writers have stopped.
      requireAllKeys(http);
      assertEquals("", protocol.status("lastDataLoss"));
    }
  }

  @Test
  void everyKeyOutlivesTheVolumesOfAllServers() throws Exception {
    Plugin plugin = new Plugin(cluster, NAMESPACE);
    try (RetryingClient http = client(RETRIES)) {
      Load.complete(CLIENTS, KEYS_PER_STAGE, (_, _) -> writeNewKey(http));
      for (String node : List.of("server-0-0", "server-1-0", "server-2-0")) {
        String volumes = "{.spec.volumes[*].persistentVolumeClaim.claimName}";
        String claim = "pvc/" + store.field("pod/" + NAME + "-" + node, volumes);
        String before = store.field(claim, "{.metadata.uid}");
        plugin.run("replace", NAME, node, "--allow-ready");
        assertNotEquals(before, store.field(claim, "{.metadata.uid}"));
      }
      store.awaitReady(NAME);
      requireAllKeys(http);
    }
    String compared = plugin.run("compare", NAME);
    assertTrue(compared.contains("server.notes: " + KEYS_PER_STAGE + " rows compared"), compared);
  }

  /** Applies a manifest, and waits until its plan is active and all its pods are ready. */
  private void apply(String program, int pods) throws Exception {
    String spec =
        "program: {inline: %s}\n  goals: {maxPods: %d}"
            .formatted(JsonNodeFactory.instance.textNode(program), pods);
    String before =
        store.kubectl("get", "ded", "--output=jsonpath={.items[*].status.activePlan}").strip();
    store.apply(NAME, spec);
    protocol.await("a new plan", () -> !store.activePlan(NAME).strip().equals(before));
    protocol.await("all pods", () -> protocol.status("pods").equals(pods + "/" + pods));
    store.awaitReady(NAME);
  }

  private RetryingClient client(Policy policy) {
    List<String> options = List.of("--connect-timeout", "2", "--max-time", "15");
    return new RetryingClient(
        new CurlTransport(cluster, 1, options),
        List.of("http://" + protocol.serviceAddress()),
        policy);
  }

  private void writeNewKey(RetryingClient http) throws Exception {
    LockSupport.parkNanos(WRITE_PAUSE.toNanos());
    int key = keys.getAndIncrement();
    JsonNode reply = http.ask("put", Map.of("key", "key" + key, "text", "text" + key));
    assertEquals("stored", reply.path("reply").asText(), reply::toString);
  }

  private static int star(RetryingClient http, String key) throws Exception {
    return http.ask("star", Map.of("key", key)).at("/fields/stars").asInt();
  }

  private void requireAllKeys(RetryingClient http) {
    Load.complete(
        CLIENTS,
        keys.get(),
        (_, key) -> {
          JsonNode reply = http.ask("get", Map.of("key", "key" + key));
          assertEquals("text" + key, reply.at("/fields/text").asText(), reply::toString);
        });
  }
}
