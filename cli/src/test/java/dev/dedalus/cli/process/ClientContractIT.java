package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cli.process.ClientDriver.Call;
import dev.dedalus.cli.process.ClientDriver.Outcome;
import dev.dedalus.cli.process.ClientDriver.Resources;
import dev.dedalus.cli.process.ClientDriver.Style;
import dev.dedalus.cli.process.FaultyRelay.Mode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Holds each client library to the guarantees in docs/reference/clients.md, against real routers.
 * The property {@code clients.seed} selects other values and another trial.
 */
@Tag("slow-clients")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientContractIT {
  private static final String EACH = "dev.dedalus.cli.process.ClientDriver#LIBRARIES";
  private static final long SEED = Long.getLong("clients.seed", 1);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The head of an HTTP request, the members of a line, and a request for a session. */
  private static final int ENVELOPE_BYTES_MAX = 500;

  private static final String SERVICE =
      """
      program counters;
      request add(name: string) sharded by name -> total;
      request read(name: string) sharded by name -> total, otherwise missing waits;
      request take(name: string) sharded by name -> total, otherwise missing waits;
      reply total(n: int);
      reply missing() status 404;
      service counting survives 0 {
        table counter(name: string, n: int) key (name) sharded by name;
        counter{name, n: 1}     :+ add{name}, !counter{name}.
        counter{name, n: n + 1} :+ add{name}, counter{name, n}.
        delete counter{name}    :+ take{name}, counter{name}.
        total{n: 1}             :~ add{name}, !counter{name}.
        total{n: n + 1}         :~ add{name}, counter{name, n}.
        total{n}                :~ read{name}, counter{name, n}.
        total{n}                :~ take{name}, counter{name, n}.
      }
      """;

  private static final String ECHO =
      """
      program mirror;
      request echo(id: int, %1$s) -> echoed;
      reply echoed(id: int, %1$s);
      component server { echoed@c(id, %2$s) :~ echo(c, id, %2$s). }
      """
          .formatted(
              RandomValues.COLUMNS, "i, b, s, y, pair, numbers, texts, maybe, home, place, who");

  @SuppressWarnings("NullAway.Init")
  private Running service;

  @SuppressWarnings("NullAway.Init")
  private Running mirror;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    service = start(temporary.resolve("service"), SERVICE);
    mirror = start(temporary.resolve("mirror"), ECHO);
  }

  private static Running start(Path folder, String program) throws IOException {
    Path file = Files.writeString(Files.createDirectory(folder).resolve("p.ded"), program);
    return Running.start(folder, "--base", file.toString());
  }

  @AfterAll
  void stop() {
    try (Running _ = service;
        Running _ = mirror) {
      // Both are closed, also if the second has not started.
    }
  }

  @ParameterizedTest
  @FieldSource(EACH)
  void valuesArriveAsGivenAndCostNoMoreThanInAPlainCall(String library) throws Exception {
    RandomValues values = new RandomValues(SEED);
    try (FaultyRelay relay = new FaultyRelay(mirror.router());
        ClientDriver client = ClientDriver.start(library, relay.url(), 120)) {
      for (int i = 0; i < 300; i++) {
        RandomValues.Fields fields = values.fields();
        String plain = JSON.writeValueAsString(fields.json());
        long before = relay.received.get();

        Outcome outcome = client.start("echo", fields.given(), 0).await();

        assertEquals("echoed", outcome.name(), plain);
        assertEquals(JSON.readTree(plain), ((ObjectNode) outcome.fields()).without("id"));
        long extra = relay.received.get() - before - plain.getBytes(StandardCharsets.UTF_8).length;
        assertTrue(extra <= ENVELOPE_BYTES_MAX, extra + " more bytes than " + plain);
      }
    }
  }

  @ParameterizedTest
  @FieldSource(EACH)
  void aValueThatWouldChangeIsNotSent(String library) throws Exception {
    Map<String, ?> valid = new RandomValues(SEED).fields().given();
    try (FaultyRelay relay = new FaultyRelay(mirror.router());
        ClientDriver client = ClientDriver.start(library, relay.url(), 120)) {
      assertEquals("echoed", echo(client, valid, Map.of()).name());
      long before = relay.received.get();
      for (Map<String, ?> invalid :
          List.of(
              Map.of("s", Map.of("$text", "4dfc6c6c6572")),
              Map.of("texts", List.of(Map.of("$text", "eda080"))),
              Map.of("i", Map.of("$float", Long.toString(1L << 62))),
              Map.of("i", Map.of("$float", "NaN")))) {
        assertEquals("not sent", echo(client, valid, invalid).name(), invalid::toString);
      }
      assertEquals(before, relay.received.get());
      assertEquals("echoed", echo(client, valid, Map.of("s", "<".repeat(900_000))).name());
      assertEquals("size", echo(client, valid, Map.of("s", "<".repeat(1 << 20))).name());
      assertEquals("echoed", echo(client, valid, Map.of()).name());
    }
  }

  private static Outcome echo(ClientDriver client, Map<String, ?> fields, Map<String, ?> changes) {
    Map<String, Object> changed = new HashMap<>(fields);
    changed.putAll(changes);
    return client.start("echo", changed, 0).await();
  }

  @ParameterizedTest
  @FieldSource(EACH)
  void aCancelledWaitTakesNothing(String library) throws Exception {
    Map<String, String> job = Map.of("name", "job of " + library);
    try (ClientDriver client = ClientDriver.start(library, service.url(), 120)) {
      awaitWaiters(0);
      Call take = client.start("take", job, 120, new Style.Future(0));
      awaitWaiters(1);
      client.cancel(take);
      var _ = take.await();
      assertTimeout(Duration.ofSeconds(60), () -> awaitWaiters(0), "the wait has run to its end");

      assertEquals("total 1", client.start("add", job, 0).await().summary());
      assertEquals("total 1", client.start("take", job, 5).await().summary());
    }
  }

  private void awaitWaiters(int count) {
    service
        .command()
        .await(
            () -> {
              try {
                return service.metric("router-0", "dedalus_router_waiters") == count;
              } catch (Exception unreachable) {
                throw new AssertionError(unreachable);
              }
            },
            count + " waiters");
  }

  @ParameterizedTest
  @FieldSource(EACH)
  void aCancelledCallIsNotSentWhenTheRouterIsBack(String library) throws Exception {
    Map<String, String> unwanted = Map.of("name", "unwanted by " + library);
    try (FaultyRelay relay = new FaultyRelay(service.router());
        ClientDriver client = ClientDriver.start(library, relay.url(), 120)) {
      // The Java client connects when it is created.
      var _ = client.resources();
      relay.set(Mode.DOWN);
      Call cancelled = client.start("add", unwanted, 0, new Style.Future(0));
      Call wanted = client.start("add", Map.of("name", "wanted by " + library), 0);
      service.command().await(() -> relay.accepted.get() > 2, "retries");
      client.cancel(cancelled);
      var _ = cancelled.await();
      relay.set(Mode.HEALTHY);

      assertEquals("total 1", wanted.await().summary());
      assertEquals("missing 0", client.start("read", unwanted, 3).await().summary());
    }
  }

  @ParameterizedTest
  @FieldSource(EACH)
  void callbacksThatMakeCallsDelayNoCall(String library) throws Exception {
    try (ClientDriver client = ClientDriver.start(library, service.url(), 120)) {
      Map<String, String> counter = Map.of("name", "followed by " + library);
      List<Call> calls =
          IntStream.range(0, 5_000)
              .mapToObj(_ -> client.start("add", counter, 0, new Style.Future(1)))
              .toList();
      assertEquals(
          IntStream.rangeClosed(1, 5_000).mapToObj(n -> "total " + n).collect(Collectors.toSet()),
          calls.stream().map(call -> call.await().summary()).collect(Collectors.toSet()));
    }
  }

  @ParameterizedTest
  @FieldSource(EACH)
  void callsEndInTimeAndTrulyAndLeaveNothingBehind(String library) throws Exception {
    try (FaultyRelay relay = new FaultyRelay(service.router());
        ClientDriver client = ClientDriver.start(library, relay.url(), 120)) {
      Resources unused = client.resources();

      new ClientTrial(client, relay, service.command(), library, SEED).run();

      // No thread exists that could close the connection of a blocking call.
      awaitResources(client, unused, library.equals("python") ? 1 : 0);
      client.reopen(120, 0);
      awaitResources(client, unused, 0);
      awaitWaiters(0);
    }
  }

  private void awaitResources(ClientDriver client, Resources unused, int furtherSockets) {
    service
        .command()
        .await(
            () -> {
              Resources used = client.resources();
              return used.threads() <= unused.threads()
                  && used.sockets() <= unused.sockets() + furtherSockets;
            },
            "the return to " + unused + " from " + client.resources());
  }
}
