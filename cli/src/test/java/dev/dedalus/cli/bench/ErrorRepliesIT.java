package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.client.RequestException;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The errors that clients receive from a real node through two routers. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ErrorRepliesIT {
  private static final int TUPLE_WIDTH = 200;
  private static final String PROGRAM =
      """
      program errors;
      request echo(id: int, kind: string, text: string) -> said;
      request sum(id: int, numbers: set<int>) -> said;
      request repeat(id: int, five: string, rest: string) -> repeated;
      request sums(id: int, rows: set<(%s)>) -> said;
      reply said(id: int, text: string);
      reply repeated(a: string, b: string, id: int, c: string, d: string, e: string, rest: string);
      component server keeps nothing {
        said@c(id, t)      :~ echo(c, id, "", t).
        said@c(id, "sum")  :~ sum(c, id, _).
        said@c(id, "sums") :~ sums(c, id, _).
        repeated@c(f, f, id, f, f, f, r) :~ repeat(c, id, f, r).
        reject@c(id, k, t) :~ echo(c, id, k, t), k != "".
      }
      """
          .formatted(String.join(", ", Collections.nCopies(TUPLE_WIDTH, "int")));

  /** The largest reply, in the wire encoding, that a node can send to a router. */
  private static final int REPLY_BYTES_MAX = FrameLayout.BODY_BYTES_MAX - 30;

  private final ObjectMapper json = new ObjectMapper();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private InProcessCluster cluster;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    CheckedProgram program =
        Checker.check(Parser.parse("errors.ded", PROGRAM).program().orElseThrow(), Map.of())
            .program()
            .orElseThrow();
    Goals twoRouters =
        new Goals(
            OptionalDouble.empty(),
            OptionalInt.empty(),
            OptionalDouble.empty(),
            OptionalInt.empty(),
            Goals.Entry.ROUTERS,
            2,
            2,
            new TreeSet<>());
    cluster =
        InProcessCluster.start(
            Planner.base(program, Workload.equalShares(program), twoRouters), data);
    assertEquals(2, cluster.target().routers().size());
  }

  @AfterAll
  void stop() {
    http.close();
    cluster.close();
  }

  @Test
  void httpClientGetsAProblemAtEitherRouter() throws Exception {
    String text = "\"quoted\"\n<b>é</b>";
    for (var kind : Map.of("invalid", 400, "key-reused", 422, "failed", 500).entrySet()) {
      for (int router = 0; router < 2; router++) {
        HttpResponse<String> response =
            post(router, "echo", kind.getKey(), echo(kind.getKey(), text));
        JsonNode problem = json.readTree(response.body());
        assertEquals(kind.getValue(), response.statusCode());
        assertEquals("urn:dedalus:problem:" + kind.getKey(), problem.get("type").textValue());
        assertEquals(text, problem.get("detail").textValue());
      }
    }
  }

  @Test
  void javaClientGetsAnExceptionAndTheSessionContinues() {
    try (DedalusClient client = connect(0)) {
      RequestException invalid = failure(client.send("echo", Value.of("invalid"), Value.of("no")));
      assertEquals(RefusalReason.INVALID, invalid.reason());
      assertEquals("no", invalid.getMessage());
      assertEquals("said", client.send("echo", Value.of(""), Value.of("a")).join().relation());
      assertEquals(
          List.of("repeated", "said"),
          client.catalogue().replies().stream().map(ReplyForm::name).toList());
    }
  }

  @Test
  void unknownKindIsAFailureAndALongDetailIsTruncated() throws Exception {
    try (DedalusClient client = connect(0)) {
      RequestException failed =
          failure(client.send("echo", Value.of("other"), Value.of("€".repeat(400))));
      assertEquals(RefusalReason.FAILED, failed.reason());
      assertEquals("€".repeat(333), failed.getMessage());
    }
    String metrics = metrics("router-0");
    assertTrue(
        metrics.matches("(?s).*dedalus_router_request_errors_total\\{kind=\"failed\"} [1-9].*"),
        metrics);
  }

  @Test
  void reusedKeyIsRejectedAtEitherRouter() throws Exception {
    assertEquals(200, post(0, "echo", "once", echo("", "a")).statusCode());
    for (int router = 0; router < 2; router++) {
      HttpResponse<String> reused = post(router, "echo", "once", echo("", "b"));
      assertEquals(422, reused.statusCode());
      assertEquals(
          "urn:dedalus:problem:key-reused", json.readTree(reused.body()).get("type").textValue());
      assertEquals(422, post(router, "sum", "once", "{\"numbers\": []}").statusCode());
      assertEquals(200, post(router, "echo", "once", echo("", "a")).statusCode());
    }
  }

  @Test
  void formattingOfTheBodyDoesNotMatterToARetry() throws Exception {
    assertEquals(200, post(0, "echo", "text", "{\"kind\":\"\",\"text\":\"a\"}").statusCode());
    assertEquals(
        200, post(1, "echo", "text", "{ \"text\": \"\\u0061\",\n \"kind\": \"\" }").statusCode());
    assertEquals(200, post(0, "sum", "set", "{\"numbers\": [1, 2]}").statusCode());
    assertEquals(200, post(1, "sum", "set", "{\"numbers\": [2, 1]}").statusCode());
  }

  @Test
  void resumedSessionCannotReuseAnId() {
    ClientOptions again;
    try (DedalusClient client = connect(0)) {
      client.send("echo", Value.of(""), Value.of("a")).join();
      client.send("echo", Value.of(""), Value.of("b")).join();
      again = new ClientOptions(client.session(), 1, Duration.ZERO, 10);
    }
    try (DedalusClient client = DedalusClient.connect(cluster.target().routers().get(1), again)) {
      assertEquals("said", client.send("echo", Value.of(""), Value.of("a")).join().relation());
      assertEquals(
          RefusalReason.KEY_REUSED,
          failure(client.send("echo", Value.of(""), Value.of("other"))).reason());
    }
  }

  @Test
  void replyThatExceedsAFrameIsAnErrorOverHttp() throws Exception {
    Value[] fields = repeat(REPLY_BYTES_MAX + 1);
    String body = "{\"five\":%s,\"rest\":%s}".formatted(fields[0], fields[1]);
    for (int router = 0; router < 2; router++) {
      HttpResponse<String> response = post(router, "repeat", "large", body);
      assertEquals(500, response.statusCode());
      assertEquals(
          "urn:dedalus:problem:reply-too-large",
          json.readTree(response.body()).get("type").textValue());
    }
  }

  @Test
  void largestReplyArrivesAndTheNextSizeIsAnError() {
    try (DedalusClient client = connect(0)) {
      checkLimit(client, REPLY_BYTES_MAX);
    }
    ClientOptions forwarded = new ClientOptions(HomeRouter.drawn(0, 1, 1), 1, Duration.ZERO, 10);
    try (var client = DedalusClient.connect(cluster.target().routers().get(1), forwarded)) {
      checkLimit(client, RouterRelations.CONTENT_BYTES_MAX);
    }
  }

  private static void checkLimit(DedalusClient client, int replyBytesMax) {
    CompletableFuture<Reply> small = client.send("echo", Value.of(""), Value.of("x".repeat(99)));
    CompletableFuture<Reply> largest = client.send("repeat", repeat(replyBytesMax));
    CompletableFuture<Reply> tooLarge = client.send("repeat", repeat(replyBytesMax + 1));
    assertEquals("said", small.join().relation());
    assertEquals("repeated", largest.join().relation());
    assertEquals(RefusalReason.REPLY_TOO_LARGE, failure(tooLarge).reason());
  }

  @Test
  void bodyThatExceedsAFrameOnceEncodedIsRejected() throws Exception {
    String zeros = ",0".repeat(TUPLE_WIDTH - 1);
    int fitting = (FrameLayout.BODY_BYTES_MAX - 64 * 1024 - 4) / (TUPLE_WIDTH * Long.BYTES);
    for (int rows : List.of(fitting, fitting + 1)) {
      String body =
          IntStream.range(0, rows)
              .mapToObj(row -> "[" + row + zeros + "]")
              .collect(Collectors.joining(",", "{\"rows\":[", "]}"));
      assertTrue(body.length() < RouterLimits.standard().payloadBytes());
      assertEquals(rows == fitting ? 200 : 413, post(0, "sums", "rows" + rows, body).statusCode());
    }
  }

  /** Returns the fields of a request whose reply has this size in the wire encoding. */
  private static Value[] repeat(int replyBytes) {
    int text = replyBytes - Long.BYTES - 6 * Integer.BYTES;
    return new Value[] {Value.of("f".repeat(text / 5)), Value.of("r".repeat(text % 5))};
  }

  private String echo(String kind, String text) {
    return json.createObjectNode().put("kind", kind).put("text", text).toString();
  }

  private DedalusClient connect(int router) {
    return DedalusClient.connect(
        cluster.target().routers().get(router), ClientOptions.newSession());
  }

  private static RequestException failure(CompletableFuture<?> future) {
    return assertInstanceOf(
        RequestException.class, assertThrows(CompletionException.class, future::join).getCause());
  }

  private HttpResponse<String> post(int router, String request, String key, String body)
      throws IOException, InterruptedException {
    URI uri =
        uri(cluster.target().routers().get(router), "/v1/requests/" + request + "?timeout=1m");
    return http.send(
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private String metrics(String process) throws IOException, InterruptedException {
    BenchTarget.Member member =
        cluster.target().processes().stream()
            .filter(one -> one.name().equals(process))
            .findFirst()
            .orElseThrow();
    return http.send(
            HttpRequest.newBuilder(uri(member.health(), "/metrics")).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static URI uri(InetSocketAddress address, String path) {
    return URI.create("http://127.0.0.1:" + address.getPort() + path);
  }
}
