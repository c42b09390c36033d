package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.process.FaultyProxy.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The clients for Go and Python, against real routers. */
@Timeout(300)
class HttpClientsIT {
  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  private Running start(String program) throws IOException {
    return Running.start(temporary, Files.writeString(work.resolve("p.ded"), program).toString());
  }

  @Test
  void aServiceExecutesEachCallOnce() throws Exception {
    try (Running service = start(TestClient.COUNTERS.formatted(0))) {
      for (String language : ClientDriver.HTTP_LIBRARIES) {
        try (FaultyProxy proxy = new FaultyProxy(service.url());
            TestClient client = TestClient.start(language, proxy.url(), 120)) {
          requireRetries(client, proxy, language);
          requireBatches(client, proxy, language + " many");
          requireWaits(client, language + " awaited");
        }
      }
      String wait =
          "{\"request\": \"read\", \"fields\": {\"name\": \"a\"}, \"wait\": \"1m\", \"id\": 2}";
      assertTrue(
          service
              .post("/v1/batch?low=1&session=8" + "0".repeat(31), "text/plain", wait)
              .body()
              .contains("the only open request"));
    }
  }

  private static void requireRetries(TestClient client, FaultyProxy proxy, String name)
      throws Exception {
    proxy.faults.addAll(List.of(Fault.UNAVAILABLE, Fault.BUSY, Fault.TRUNCATED));
    assertEquals("total 1", client.call("add", name));
    proxy.faults.add(Fault.REJECTED);
    assertEquals("parameter", client.call("add", name));
    proxy.faults.addAll(List.of(Fault.UNAVAILABLE, Fault.REJECTED));
    assertEquals("unknown", client.call("add", name));
    assertEquals("total 2", client.call("read", name));
    assertEquals("request", client.call("subtract", name));
  }

  /** The calls exceed both limits of a batch. */
  private static void requireBatches(TestClient client, FaultyProxy proxy, String name) {
    int count = 1_500;
    List<CompletableFuture<String>> calls =
        IntStream.range(0, count)
            .mapToObj(i ->
                client.send(
                    "add", Map.of("name", name, "pad", "x".repeat(i < 12 ? 200_000 : 0)), 0))
            .toList();
    assertEquals(
        IntStream.rangeClosed(1, count).mapToObj(n -> "total " + n).collect(Collectors.toSet()),
        calls.stream().map(CompletableFuture::join).collect(Collectors.toSet()));
    assertTrue(proxy.batches.get() < count, proxy.batches + " batches");
  }

  /** There are more waits than a client has connections for batches. */
  private static void requireWaits(TestClient client, String name) throws Exception {
    List<CompletableFuture<String>> waits =
        IntStream.range(0, 40)
            .mapToObj(_ -> client.send("read", Map.of("name", name), 300))
            .toList();
    assertEquals("missing 0", client.send("read", Map.of("name", name), 1).get());
    assertEquals("total 1", client.call("add", name));
    waits.forEach(wait -> assertEquals("total 1", wait.join()));
  }

  @Test
  @Tag("slow-clients")
  void anotherProgramNeverGetsACallTwice() throws Exception {
    String program =
        """
        program plain;
        request add(id: int, name: string) -> total;
        reply total(id: int, n: int);
        component server { total@c(id, 9007199254740993) :~ add(c, id, _). }
        """;
    try (Running plain = start(program)) {
      for (String language : ClientDriver.HTTP_LIBRARIES) {
        try (FaultyProxy proxy = new FaultyProxy(plain.url());
            TestClient client = TestClient.start(language, proxy.url(), 120)) {
          proxy.faults.addAll(List.of(Fault.UNAVAILABLE, Fault.TRUNCATED, Fault.BUSY));
          assertEquals("unknown", client.call("add", "a"));
          assertEquals("unknown", client.call("add", "a"));
          assertEquals("total 9007199254740993", client.call("add", "a"));
          assertEquals(4, proxy.batches.get());
        }
      }
    }
  }

  @Test
  @Tag("slow-clients")
  void retriesEndWithTheTimeout() throws Exception {
    try (Running service = start(TestClient.COUNTERS.formatted(0))) {
      for (String language : ClientDriver.HTTP_LIBRARIES) {
        try (FaultyProxy proxy = new FaultyProxy(service.url());
            TestClient client = TestClient.start(language, proxy.url(), 10);
            TestClient lost = TestClient.start(language, "http://127.0.0.1:0", 1)) {
          proxy.faults.add(Fault.UNAVAILABLE);
          proxy.faults.addAll(Collections.nCopies(100, Fault.BUSY));
          assertEquals("unknown", client.call("add", "a"));
          assertEquals("not sent", lost.call("add", "a"));
        }
      }
    }
  }
}
