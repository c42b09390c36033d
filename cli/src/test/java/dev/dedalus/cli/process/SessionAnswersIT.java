package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.process.ClientDriver.Call;
import dev.dedalus.cli.process.ClientDriver.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The answers that a service stores for sessions do not block a queue of large jobs. */
@Tag("slow-clients")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SessionAnswersIT {
  private static final String EACH = "dev.dedalus.cli.process.ClientDriver#LIBRARIES";
  private static final int JOB_BYTES = 100_000;
  private static final String STUCK_SESSION = "80" + "1".repeat(30);
  private static final String TAKE =
      "{\"request\": \"take\", \"fields\": {\"queue\": \"q\", \"timeout\": 3600000}, \"id\": %d}";
  private static final String MANIFEST =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: queue}
      spec:
        program: {library: queue}
        parameters: {f: 0}
        goals: {maxPods: 2}
        access: {routers: {min: 1, max: 1}}
      """;

  @SuppressWarnings("NullAway.Init")
  private Running queue;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    String file = Files.writeString(temporary.resolve("queue.yaml"), MANIFEST).toString();
    List<String> podHeap = List.of("env", "_JAVA_OPTIONS=-Xmx358m -XX:NewRatio=7");
    String[] arguments = {"run", "--output", "json", "--temporary", "--base", file};
    queue = Running.of(CliProcess.startBy(podHeap, temporary, arguments), temporary);
  }

  @AfterAll
  void stop() {
    queue.close();
  }

  private double metric(String name) {
    try {
      return queue.metric("server-0-0", name);
    } catch (Exception unreachable) {
      throw new AssertionError(unreachable);
    }
  }

  /** Returns the number of jobs that fill two thirds of the quota. */
  private int manyJobs() {
    return (int) (metric("dedalus_quota_limit_bytes{resource=\"memory\"}") * 0.58 / JOB_BYTES);
  }

  /** Sends a burst, and returns the fields of its replies, which must all have one name. */
  private static List<JsonNode> burst(
      ClientDriver client, String request, List<? extends Map<String, ?>> calls, String reply) {
    List<Call> started = calls.stream().map(fields -> client.start(request, fields, 0)).toList();
    List<Outcome> outcomes = started.stream().map(Call::await).toList();
    assertEquals(
        Map.of(reply, (long) calls.size()),
        outcomes.stream().collect(Collectors.groupingBy(Outcome::name, Collectors.counting())));
    return outcomes.stream().map(Outcome::fields).toList();
  }

  private static void push(ClientDriver client, int jobs) {
    var pushes =
        IntStream.range(0, jobs)
            .mapToObj(i ->
                Map.of("queue", "q", "body", i + "x".repeat(JOB_BYTES), "delay", 0, "attempts", 3))
            .toList();
    burst(client, "push", pushes, "pushed");
  }

  private static List<JsonNode> pushAndTake(ClientDriver client, int jobs) {
    push(client, jobs);
    var takes = Collections.nCopies(jobs, Map.of("queue", "q", "timeout", 3_600_000));
    return burst(client, "take", takes, "taken");
  }

  private static void acknowledge(ClientDriver client, List<JsonNode> jobs) {
    var acks =
        jobs.stream()
            .map(job -> Map.of("queue", "q", "job", job.get("job"), "receipt", job.get("receipt")))
            .toList();
    burst(client, "ack", acks, "done");
  }

  private void awaitNoStoredJob() {
    queue.command().await(() -> metric("dedalus_answers_used_bytes") < JOB_BYTES, "freed answers");
  }

  @ParameterizedTest
  @FieldSource(EACH)
  void aWorkerDrainsAFullQueueInABurst(String library) throws Exception {
    try (ClientDriver client = ClientDriver.start(library, queue.url(), 120)) {
      acknowledge(client, pushAndTake(client, manyJobs()));
    }
    awaitNoStoredJob();
  }

  @ParameterizedTest
  @FieldSource(EACH)
  void aClientFreesItsAnswersWhenItIsIdleAndWhenItCloses(String library) throws Exception {
    try (ClientDriver client = ClientDriver.start(library, queue.url(), 120)) {
      List<JsonNode> jobs = pushAndTake(client, 3);
      // The answer to a lone call of Python's blocking client stays until the next call.
      queue.command().await(() -> metric("dedalus_answers_used_bytes") < 2 * JOB_BYTES, "idleness");
      acknowledge(client, jobs);
      jobs = pushAndTake(client, 3);
      client.reopen(120, 0);
      awaitNoStoredJob();
      acknowledge(client, jobs);
    }
  }

  /** Takes jobs in a session whose low never rises, and returns the lines of the response. */
  private List<JsonNode> takeInStuckSession(int firstId, int count) throws Exception {
    String body =
        IntStream.range(firstId, firstId + count)
            .mapToObj(TAKE::formatted)
            .collect(Collectors.joining("\n"));
    String lines =
        queue
            .post("/v1/batch?timeout=60s&low=1&session=" + STUCK_SESSION, "text/plain", body)
            .body();
    return new ObjectMapper().readerFor(JsonNode.class).<JsonNode>readValues(lines).readAll();
  }

  @Test
  void aSessionThatHasVanishedBlocksNoOther() throws Exception {
    try (ClientDriver client = ClientDriver.start("go", queue.url(), 120)) {
      int jobs = manyJobs();
      push(client, jobs);
      List<JsonNode> lines = new ArrayList<>();
      while (lines.stream().allMatch(line -> line.has("reply"))) {
        assertTrue(lines.size() < jobs, "the answers never use up the budget");
        lines.addAll(takeInStuckSession(lines.size() + 1, 20));
      }
      assertEquals(
          429, lines.stream().mapToInt(line -> line.path("status").asInt()).max().orElseThrow());
      List<JsonNode> taken =
          lines.stream().filter(line -> line.has("reply")).map(line -> line.get("fields")).toList();

      var rest =
          Collections.nCopies(jobs - taken.size(), Map.of("queue", "q", "timeout", 3_600_000));
      acknowledge(client, burst(client, "take", rest, "taken"));
      acknowledge(client, taken);

      String retry = takeInStuckSession(1, 1).toString();
      assertTrue(retry.contains("answer-freed"), retry);
    }
    // The service has freed only as much as it needed.
    queue.post("/v1/release", "application/json", "{\"" + STUCK_SESSION + "\": 100000}");
    awaitNoStoredJob();
  }
}
