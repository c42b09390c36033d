package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's repairs of stalled messages, and the refusal of a deadline that deletes rows. */
@Tag("slow-cluster-workflows")
@NeedsCluster(nodes = 3)
class WorkflowsE2E {
  private static final String NAMESPACE = "workflows";
  private static final String NAME = "workflow";
  private static final Path GOSSIP =
      Path.of("../cli/src/test/resources/dev/dedalus/cli/process/gossip.ded");
  private static final List<Integer> USERS = IntStream.range(5_000, 5_020).boxed().toList();

  private static final String CARDS =
      """
      // allow DED-0904: rows are kept
      program cards;
      request issue(card: int, renewal: int) sharded by card -> done;
      request valid(card: int) sharded by card -> has;
      reply done(); reply has(n: int);
      service desk survives 1 {
        table cards(card: int, renewal: int) key (card) sharded by card;
        cards{card, renewal} :+ issue{card, renewal}.
        done{} :~ issue{}.
        has{n: 1} :~ valid{card}, cards{card}.
        has{n: 0} :~ valid{card}, !cards{card}.
      }
      """;

  private final TestCluster cluster;
  private final KeyValues store;
  private final SecuredProtocol protocol;
  private final CurlTransport curl;

  WorkflowsE2E(TestCluster cluster) {
    this.cluster = cluster;
    this.store = new KeyValues(cluster, NAMESPACE);
    this.protocol = new SecuredProtocol(store, NAME);
    this.curl = new CurlTransport(cluster, 1, List.of("--max-time", "90"));
  }

  @AfterEach
  void deleteAll() {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void eachRepairOfAStallWorks() throws Exception {
    String program = Files.readString(GOSSIP);
    try (RetryingClient http = start(program)) {
      for (int user : USERS) {
        var _ = http.ask("link", Map.of("user", user, "others", USERS));
      }
      stall(http);
      dropParkedMessages();
      protocol.await("the end of the stall", () -> !isStalled());

      long before = heard(http);
      stall(http);
      protocol.patch("{\"pods\": {\"resources\": {\"limits\": {\"memory\": \"576Mi\"}}}}");
      long stalledAt = heard(http);
      protocol.await("the larger pods", () -> memoryLimits().equals("576Mi 576Mi 576Mi"));
      protocol.await("progress", () -> heard(http) > stalledAt);

      long executed = heard(http) - before;
      String stalled = store.activePlan(NAME);
      String corrected = program.replace("other != user.", "other != user, !heard{user}.");
      protocol.patch("{\"program\": {\"inline\": %s}}".formatted(quoted(corrected)));
      protocol.await("the corrected plan", () -> !store.activePlan(NAME).equals(stalled));
      // Each message that the old program has executed has sent one to every other user.
      int others = USERS.size() - 1;
      AtomicLong previous = new AtomicLong();
      protocol.await(
          "all messages",
          () -> {
            long heard = heard(http) - before;
            boolean isSteady = previous.getAndSet(heard) == heard;
            return isSteady && heard > executed * others && heard % others == 1;
          });
      protocol.await("the end of the second stall", () -> !isStalled());
      assertEquals("0 0 0", servers("{.status.containerStatuses[0].restartCount}"));
    }
  }

  @Test
  void aDeadlineThatDeletesRowsNeedsAnEntryInDiscard() throws Exception {
    try (RetryingClient http = start(CARDS)) {
      long never = Long.MAX_VALUE / 2;
      for (int card = 0; card < 5; card++) {
        var _ = http.ask("issue", Map.of("card", card, "renewal", card < 3 ? 30 : never));
      }
      String plan = store.activePlan(NAME);
      String expiring = CARDS.replace("key (card)", "key (card) expires at renewal");
      protocol.patch("{\"program\": {\"inline\": %s}}".formatted(quoted(expiring)));
      protocol.await("the refusal", () -> protocol.status("conditions").contains("3 stored rows"));
      assertEquals(plan, store.activePlan(NAME));
      assertEquals(1, number(http, "valid", "card", 0));

      protocol.patch("{\"plan\": {\"discard\": [\"desk.cards.renewal\"]}}");
      protocol.await("the new plan", () -> !store.activePlan(NAME).equals(plan));
      protocol.await("the expiry", () -> number(http, "valid", "card", 0) == 0);
      assertEquals(1, number(http, "valid", "card", 4));
    }
  }

  private RetryingClient start(String program) throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    store.apply(NAME, "goals: {maxPods: 4}\n  program: {inline: " + quoted(program) + "}");
    store.awaitReady(NAME);
    return new RetryingClient(
        curl, List.of(url()), new RetryingClient.Policy(10, 500, true, false));
  }

  private void stall(RetryingClient http) throws Exception {
    var _ = http.ask("start", Map.of("user", USERS.getFirst()));
    protocol.await("a stall", this::isStalled);
    assertTrue(condition("Degraded", "message").contains("`tell`"));
    assertEquals("True", condition("Ready", "status"));
  }

  private void dropParkedMessages() throws Exception {
    long dropped = 0;
    for (boolean isComplete = false; !isComplete; ) {
      Map<String, String> headers = Map.of("Content-Type", "application/json");
      String body = curl.post(url() + "/v1/parked-messages/tell/drop", headers, "{}").body();
      JsonNode purge = new ObjectMapper().readTree(body);
      dropped += purge.required("dropped").asLong();
      isComplete = purge.required("complete").asBoolean();
    }
    assertTrue(dropped > 0);
  }

  private boolean isStalled() {
    return condition("Degraded", "reason").equals("MessagesStalled");
  }

  private String condition(String type, String field) {
    return protocol.status("conditions[?(@.type==\"%s\")].%s".formatted(type, field));
  }

  private String memoryLimits() {
    return servers("{.spec.containers[0].resources.limits.memory}");
  }

  /** Returns a field of each server's pod. */
  private String servers(String jsonPath) {
    return store
        .kubectl(
            "get",
            "pods",
            "--selector=dedalus.dev/component=hub",
            "--output=jsonpath={range .items[*]}" + jsonPath + " {end}")
        .strip();
  }

  private String url() {
    return "http://" + protocol.serviceAddress();
  }

  private static long heard(RetryingClient http) throws Exception {
    long heard = 0;
    for (int user : USERS) {
      heard += number(http, "seen", "user", user);
    }
    return heard;
  }

  private static long number(RetryingClient http, String request, String field, int key)
      throws Exception {
    return http.ask(request, Map.of(field, key)).findValue("n").asLong();
  }

  private static String quoted(String text) {
    return JsonNodeFactory.instance.textNode(text).toString();
  }
}
