package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.local.ClusterListener;
import dev.dedalus.cli.local.LocalCluster;
import dev.dedalus.cli.local.LocalOptions;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One of two routers stops for good while clients send requests with idempotency keys to the other.
 * Each request creates a key of its own, so a second execution would answer {@code was_present}.
 */
@Tag("slow-kills")
@Timeout(300)
class DeadRouterIT {
  private static final int CLIENTS = 8;
  private static final int REQUESTS_PER_PHASE = 100;

  private final Semaphore answered = new Semaphore(0);
  private volatile boolean stopped;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void otherRouterAnswersEveryKeyAndNoneExecutesTwice(boolean killed) throws Exception {
    ReadResult reading =
        InputReader.read(CliProcess.ROOT.resolve("crds/samples/raft.yaml"), Map.of());
    Plan plan =
        PlanningOutcome.base(reading, reading.inputs().orElseThrow())
            .plan()
            .orElseThrow()
            .withRouters(2);
    List<String> nodes = plan.placement().nodes().stream().map(PhysicalNode::name).toList();
    LocalOptions options = LocalOptions.of(PlanJson.write(plan), nodes, 2, List.of());
    try (LocalCluster cluster = LocalCluster.start(options, ClusterListener.NONE);
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      int port = cluster.clientPorts().getFirst();
      List<Future<List<String>>> clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(client -> threads.submit(() -> createKeys(http, port, client)))
              .toList();
      try {
        awaitAnswers();
        ProcessHandle router = cluster.handle("router-1");
        assertTrue(killed ? router.destroyForcibly() : router.destroy());
        router.onExit().join();
        awaitAnswers();
      } finally {
        stopped = true;
        for (Future<List<String>> client : clients) {
          List<String> keys = client.get();
          // The first key was executed before the router stopped, and the last one afterwards.
          create(http, port, keys.getFirst());
          create(http, port, keys.getLast());
        }
      }
    }
  }

  private void awaitAnswers() throws InterruptedException {
    answered.drainPermits();
    assertTrue(answered.tryAcquire(REQUESTS_PER_PHASE, 2, TimeUnit.MINUTES));
  }

  private List<String> createKeys(HttpClient http, int port, int client)
      throws IOException, InterruptedException {
    List<String> keys = new ArrayList<>();
    do {
      keys.add(client + "-" + keys.size());
      create(http, port, keys.getLast());
      answered.release();
    } while (!stopped);
    return keys;
  }

  private static void create(HttpClient http, int port, String key)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + port + "/v1/requests/create?timeout=1m"))
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(
                HttpRequest.BodyPublishers.ofString("{\"key\": \"" + key + "\", \"value\": \"v\"}"))
            .build();
    assertEquals(
        "{\"reply\":\"was_created\",\"fields\":{\"id\":1}}",
        http.send(request, HttpResponse.BodyHandlers.ofString()).body(),
        key);
  }
}
