package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The sample {@code shop} with its worker, on four shards with peer TLS: waits, timers, messages,
 * dead letters and merged reads.
 */
@Timeout(300)
class ShopIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration WAIT = Duration.ofMinutes(2);

  /** Holds lapse at once in show 9, and the timer fails while that show is sold out. */
  private static final String RULES =
      """
      holds{show: 9, order, end: 0} :+ grants(9, order, _). \
      reject("invalid", "sold out") :~ fired holds{show}, stock{show, free: 0}.\
       update stock{show, free: seats} :+ offer{show, seats}. done{} :~ offer{}.\
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void ordersAreChargedOrLapse() throws Exception {
    String manifest =
        Files.readString(CliProcess.ROOT.resolve("crds/samples/shop.yaml"))
            .replace("survives 1 {", "survives 0 {" + RULES)
            .replace("order, _), now(t).", "order, _), now(t), show != 9.");
    Files.writeString(work.resolve("shop.yaml"), manifest);
    Files.writeString(work.resolve("steps.json"), "[{\"rewrite\": \"sharding\", \"shards\": 4}]");
    try (Running shop =
            Running.of(
                CliProcess.startBy(
                    PeerTlsDirectory.create(Files.createDirectory(work.resolve("tls")), "office-0")
                        .launcher(),
                    temporary,
                    "run",
                    "--output",
                    "json",
                    "--steps",
                    work + "/steps.json",
                    work + "/shop.yaml"),
                temporary);
        DedalusClient client =
            DedalusClient.connect(shop.router(), ClientOptions.newSession().withTimeout(WAIT))) {
      for (int show : List.of(1, 2, 9)) {
        client.call("offer", Map.of("show", show, "seats", 2, "cents", 50)).join();
      }
      waitsEndWithoutAnEffect(shop, client);
      theWorkerChargesCards(shop, client);
      aFailedTimerIsADeadLetter(shop, client);
      assertEquals(
          "[{\"show\":1,\"free\":0},{\"show\":2,\"free\":2},{\"show\":9,\"free\":0}]",
          JSON.readTree(shop.post("/v1/requests/shows", "application/json", "{}").body())
              .at("/fields/rows")
              .toString());
    }
  }

  private static void waitsEndWithoutAnEffect(Running shop, DedalusClient client) throws Exception {
    assertEquals(
        List.of(),
        client.catalogue().replies().stream()
            .filter(reply -> reply.name().contains("::"))
            .toList());
    assertEquals(404, shop.status("/v1/requests/settle", "application/json", "{}"));
    assertEquals(400, shop.status("/v1/requests/next_charge?wait=6m", "application/json", "{}"));
    assertTrue(shop.call("shop", "next_charge", "--wait", "100ms").out().startsWith("idle"));
    assertTrue(shop.postOnce("k", "next_charge?wait=100ms", "{}").body().contains("idle"));
    // The reply at the deadline is stored, so this retry does not wait.
    assertTrue(shop.postOnce("k", "next_charge?wait=5m", "{}").body().contains("idle"));
    try (DedalusClient leaving = DedalusClient.connect(shop.router(), ClientOptions.newSession())) {
      IntStream.range(0, 50)
          .mapToObj(_ -> leaving.call("next_charge", Map.of(), Duration.ofMillis(100)))
          .toList()
          .forEach(reply -> assertEquals("idle", reply.join().name()));
      var _ = leaving.call("next_charge", Map.of(), Duration.ofMinutes(5));
      awaitMetric(shop, "dedalus_router_waiters", 1);
    }
    awaitMetric(shop, "dedalus_router_waiters", 0);
  }

  private static void theWorkerChargesCards(Running shop, DedalusClient client) throws Exception {
    Map<String, String> charges = new ConcurrentHashMap<>();
    HttpServer payments =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    payments.createContext(
        "/",
        exchange -> {
          JsonNode charge = JSON.readTree(exchange.getRequestBody());
          charges.put(
              exchange.getRequestHeaders().getFirst("Idempotency-Key"),
              charge.path("cents").asText());
          exchange.sendResponseHeaders(200, 0);
          JSON.writeValue(
              exchange.getResponseBody(),
              Map.of("paid", charge.path("card").asText().equals("good")));
        });
    payments.start();
    Process worker =
        new ProcessBuilder(
                "python3",
                CliProcess.ROOT + "/crds/samples/workers/shop.py",
                shop.description().path("binding").asText(),
                "http://127.0.0.1:" + payments.getAddress().getPort())
            .start();
    try {
      awaitMetric(shop, "dedalus_router_waiters", 1);
      assertEquals(
          List.of("sold", "declined"), List.of(buy(client, 1, "good"), buy(client, 2, "bad")));
      assertEquals(List.of("100", "100"), List.copyOf(charges.values()));
    } finally {
      worker.destroyForcibly();
      payments.stop(0);
    }
  }

  private static Object hold(DedalusClient client, int show, int seats) {
    return Objects.requireNonNull(
        client.call("hold", Map.of("show", show, "seats", seats)).join().fields().get("order"));
  }

  private static String buy(DedalusClient client, int show, String card) {
    Object order = hold(client, show, 2);
    client.call("buy", Map.of("show", show, "order", order, "card", card)).join();
    return String.valueOf(
        client
            .call("outcome", Map.of("show", show, "order", order), WAIT)
            .join()
            .fields()
            .get("state"));
  }

  private static void aFailedTimerIsADeadLetter(Running shop, DedalusClient client)
      throws Exception {
    Object order = hold(client, 9, 2);
    JsonNode letter = onlyLetter(shop);
    assertEquals(
        List.of("holds", "sold out", order.toString()),
        Stream.of("/timer", "/error", "/fields/order")
            .map(path -> letter.at(path).asText())
            .toList());
    assertEquals(409, change(shop, letter, "retry"));
    client.call("offer", Map.of("show", 9, "seats", 1, "cents", 50)).join();
    assertEquals(200, change(shop, letter, "retry"));
    assertEquals(404, change(shop, letter, "retry"));
    awaitMetric(shop, "dedalus_dead_letters", 0);
    hold(client, 9, 3);
    assertEquals(200, change(shop, onlyLetter(shop), "drop"));
    awaitMetric(shop, "dedalus_dead_letters", 0);
  }

  private static JsonNode onlyLetter(Running shop) throws IOException {
    awaitMetric(shop, "dedalus_dead_letters", 1);
    JsonNode letter = letters(shop, "").get(0);
    assertEquals(0, letters(shop, "?after=" + letter.path("id").asText()).size());
    return letter;
  }

  private static JsonNode letters(Running shop, String query) throws IOException {
    try (InputStream page =
        URI.create(shop.url() + "/v1/dead-letters" + query).toURL().openStream()) {
      return JSON.readTree(page).path("letters");
    }
  }

  private static int change(Running shop, JsonNode letter, String action) {
    return shop.status(
        "/v1/dead-letters/" + letter.path("id").asText() + "/" + action, "application/json", "");
  }

  private static void awaitMetric(Running shop, String name, int value) {
    InetSocketAddress health =
        new InetSocketAddress(
            InetAddress.getLoopbackAddress(), shop.member("router-0").path("healthPort").asInt());
    shop.command()
        .await(() -> MetricsText.ask(health, 30_000).sum(name) == value, name + " to be " + value);
  }
}
