package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ClientServerIT {
  private static final Value SILENCE = Value.bytes("silence");

  private EchoRouter router;

  @BeforeEach
  void start() throws IOException {
    router = new EchoRouter(RouterLimits.standard().withWindow(200).withUnread(500));
  }

  @AfterEach
  void stop() {
    router.close();
  }

  private DedalusClient connect(ClientOptions options) {
    return DedalusClient.connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), router.port()), options);
  }

  private static String post(String path, String mediaType, String body) {
    return "POST "
        + path
        + " HTTP/1.1\r\nHost: x\r\nContent-Type: "
        + mediaType
        + "\r\nContent-Length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  private String exchange(String request) throws IOException {
    try (RawSocket socket = new RawSocket(router.port())) {
      return socket.send(request.replace("Host: x", "Host: x\r\nConnection: close")).readAll();
    }
  }

  @Test
  void answersOverHttp() throws IOException {
    String json =
        exchange(post("/v1/requests/command", "application/json", "{\"payload\":\"aGk=\"}"));
    assertTrue(json.startsWith("HTTP/1.1 200 OK"), json);
    assertTrue(
        json.endsWith("{\"reply\":\"committed\",\"fields\":{\"id\":1,\"payload\":\"aGk=\"}}"));
    String text = exchange(post("/v1/requests/command", "text/plain", "hi"));
    assertTrue(text.endsWith("\"fields\":{\"id\":2,\"payload\":\"aGk=\"}}"), text);
    String note = exchange(post("/v1/requests/note", "text/plain", "hi"));
    assertTrue(note.startsWith("HTTP/1.1 202 Accepted"), note);
    String description = exchange("GET /openapi.json HTTP/1.1\r\nHost: x\r\n\r\n");
    assertTrue(description.contains("\"/v1/requests/command\""), description);
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrder() throws IOException {
    StringBuilder requests = new StringBuilder();
    for (int i = 0; i < 150; i++) {
      requests.append(post("/v1/requests/command", "text/plain", "p" + i));
    }
    requests.append("GET /nothing HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
    try (RawSocket socket = new RawSocket(router.port())) {
      String all = socket.send(requests.toString()).readAll();
      List<String> ids = new ArrayList<>();
      for (int at = all.indexOf("\"id\":"); at >= 0; at = all.indexOf("\"id\":", at + 1)) {
        ids.add(all.substring(at + 5, all.indexOf(',', at)));
      }
      assertEquals(150, ids.size(), all);
      assertEquals("150", ids.getLast());
      assertTrue(all.contains("HTTP/1.1 404"));
    }
  }

  @Test
  void bothProtocolsRejectAValueOutsideItsRange() throws IOException {
    String detail = "k is -101, but must be in the range -100..1000000";
    String http = exchange(post("/v1/requests/put", "application/json", "{\"k\":-101}"));
    assertTrue(http.startsWith("HTTP/1.1 400") && http.contains(detail), http);
    assertTrue(http.contains("invalid\"") && http.contains("\"field\":\"k\""), http);
    try (DedalusClient client = connect(ClientOptions.newSession())) {
      CompletionException failure =
          assertThrows(CompletionException.class, () -> client.send("put", Value.of(-101)).join());
      RequestException refused = assertInstanceOf(RequestException.class, failure.getCause());
      assertEquals(RefusalReason.INVALID, refused.reason());
      assertTrue(String.valueOf(refused.getMessage()).contains(detail), refused.getMessage());
      assertEquals(
          Value.bytes("hi"), client.send("command", Value.bytes("hi")).join().value("payload"));
    }
  }

  @Test
  void problemsSayWhatIsWrong() throws IOException {
    String field = exchange(post("/v1/requests/put", "application/json", "{\"k\":\"x\"}"));
    assertTrue(field.startsWith("HTTP/1.1 400") && field.contains("problem+json"), field);
    String name = exchange(post("/v1/requests/x", "application/json", "{}"));
    assertTrue(name.startsWith("HTTP/1.1 404"), name);
    assertTrue(name.endsWith("\"requests\":[\"command\",\"put\",\"note\"]}"), name);
    String media = exchange(post("/v1/requests/put", "text/xml", "<k/>"));
    assertTrue(media.startsWith("HTTP/1.1 415"), media);
    String method = exchange("GET /v1/requests/put HTTP/1.1\r\nHost: x\r\n\r\n");
    assertTrue(method.startsWith("HTTP/1.1 405"), method);
    String late = exchange(post("/v1/requests/command?timeout=100ms", "text/plain", "silence"));
    assertTrue(late.startsWith("HTTP/1.1 504"), late);
    assertTrue(late.contains("no reply to command within 100 ms"), late);
    String wait = exchange(post("/v1/requests/command?timeout=1h", "text/plain", "x"));
    assertTrue(wait.startsWith("HTTP/1.1 400") && wait.contains("\"parameter\":\"timeout\""), wait);
  }

  @Test
  void anInternalErrorGetsAResponse() throws IOException {
    String failed = exchange(post("/v1/requests/command", "text/plain", "defect"));

    assertTrue(failed.startsWith("HTTP/1.1 500") && failed.contains("a planted defect"), failed);
    assertEquals(0, router.counters.malformed.get());
  }

  @Test
  void largePayloadsAreRefused() throws IOException {
    // The head alone: the answer does not wait for the body, and closes what would carry it.
    String whole = post("/v1/requests/command", "text/plain", "x".repeat(1 << 21));
    String large = exchange(whole.substring(0, whole.indexOf("\r\n\r\n") + 4));
    assertTrue(large.startsWith("HTTP/1.1 413"), large);
    assertTrue(large.endsWith("\"bytesMax\":1048576}"), large);
    // A client that sends all before it reads is not cut off either.
    String sent = exchange(post("/v1/requests/command", "text/plain", "x".repeat(1 << 23)));
    assertTrue(sent.startsWith("HTTP/1.1 413"), sent);
    try (DedalusClient client = connect(ClientOptions.newSession())) {
      CompletableFuture<Reply> future =
          client.send("command", Value.BytesValue.wrap(new byte[1 << 21]));
      assertEquals(RefusalReason.TOO_LARGE, refusal(future));
      assertEquals("committed", client.send("command", Value.bytes("x")).join().relation());
    }
    assertEquals(3, router.counters.tooLarge.get());
  }

  @Test
  void whoAsksFirstIsToldThatTheBodyIsTooLarge() throws IOException {
    String head =
        "POST /v1/requests/command HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n"
            + "Content-Type: text/plain\r\nContent-Length: ";
    String refused = exchange(head + "2097152\r\n\r\n");
    assertTrue(refused.startsWith("HTTP/1.1 413"), refused);
    assertTrue(refused.endsWith("\"bytesMax\":1048576}"), refused);
    try (RawSocket socket = new RawSocket(router.port())) {
      socket.send(head + "2\r\n\r\n").readTo("HTTP/1.1 100 Continue\r\n\r\n");
      assertTrue(socket.send("hi").readTo("}}").startsWith("HTTP/1.1 200 OK"));
    }
  }

  @Test
  void compressedBodiesAreUnpacked() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write("{\"payload\":\"aGk=\"}".getBytes(StandardCharsets.UTF_8));
    }
    String body = packed.toString(StandardCharsets.ISO_8859_1);
    String type = "application/json\r\nContent-Encoding: ";
    String answer = exchange(post("/v1/requests/command", type + "gzip", body));
    assertTrue(answer.endsWith("\"payload\":\"aGk=\"}}"), answer);
    String unknown = exchange(post("/v1/requests/command", type + "br", body));
    assertTrue(unknown.startsWith("HTTP/1.1 415"), unknown);
    assertTrue(unknown.contains("accept-encoding: gzip, deflate"), unknown);
    assertTrue(unknown.contains("expected gzip or deflate, not br"), unknown);
    String broken = exchange(post("/v1/requests/command", type + "gzip", "{}"));
    assertTrue(broken.startsWith("HTTP/1.1 400"), broken);
  }

  @Test
  void oneConnectionCarriesPlainCompressedAndChunkedBodies() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write('b');
    }
    String head = "POST /v1/requests/command HTTP/1.1\r\nContent-Type: text/plain\r\n";
    String plain = head + "Content-Length: 1\r\n\r\na";
    String compressed =
        head
            + "Content-Encoding: gzip\r\nContent-Length: %d\r\n\r\n".formatted(packed.size())
            + packed.toString(StandardCharsets.ISO_8859_1);
    String chunked = head + "Transfer-Encoding: chunked\r\n\r\n1\r\nc\r\n0\r\n\r\n";
    try (RawSocket socket = new RawSocket(router.port())) {
      String all = socket.send(plain + compressed + plain + chunked + plain).endOutput().readAll();
      assertEquals(
          List.of("YQ==", "Yg==", "YQ==", "Yw==", "YQ=="),
          Pattern.compile("Y.==").matcher(all).results().map(found -> found.group()).toList());
    }
  }

  /** The second is a hundred megabytes of zeros in a hundred kilobytes. */
  @Test
  void whatUnpacksToTooMuchIsRefused() throws IOException {
    assertTrue(zeros(2).startsWith("HTTP/1.1 413"));
    assertTrue(zeros(100).startsWith("HTTP/1.1 4"));
  }

  private String zeros(int mebibytes) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      byte[] zeros = new byte[1 << 20];
      for (int i = 0; i < mebibytes; i++) {
        gzip.write(zeros);
      }
    }
    return exchange(
        post(
            "/v1/requests/command",
            "text/plain\r\nContent-Encoding: gzip",
            packed.toString(StandardCharsets.ISO_8859_1)));
  }

  @Test
  void pathsSayHowTheyAreServed() throws IOException {
    String head = exchange("HEAD /openapi.json HTTP/1.1\r\nHost: x\r\n\r\n");
    assertTrue(head.startsWith("HTTP/1.1 200 OK") && head.endsWith("\r\n\r\n"), head);
    String options = exchange("OPTIONS /v1/requests/put HTTP/1.1\r\nHost: x\r\n\r\n");
    assertTrue(options.startsWith("HTTP/1.1 204"), options);
    assertTrue(options.contains("allow: POST, OPTIONS"), options);
    String all = exchange("OPTIONS * HTTP/1.1\r\nHost: x\r\n\r\n");
    assertTrue(all.contains("allow: GET, HEAD, POST, OPTIONS"), all);
    String wrong = exchange("DELETE /openapi.json HTTP/1.1\r\nHost: x\r\n\r\n");
    assertTrue(wrong.startsWith("HTTP/1.1 405"), wrong);
    assertTrue(wrong.contains("allow: GET, HEAD, OPTIONS"), wrong);
    String whole = exchange("GET http://x:8080/openapi.json HTTP/1.1\r\nHost: x\r\n\r\n");
    assertTrue(whole.startsWith("HTTP/1.1 200 OK"), whole);
  }

  @Test
  void pagesOfAllowedOriginsMaySendRequests() throws IOException {
    String ask =
        """
        OPTIONS /v1/requests/command HTTP/1.1
        Host: x
        Origin: https://%s.example.com
        Access-Control-Request-Method: POST
        Access-Control-Request-Headers: content-type

        """
            .replace("\n", "\r\n");
    String allowed = exchange(ask.formatted("app"));
    assertTrue(
        allowed.contains("access-control-allow-origin: https://app.example.com\r\n"), allowed);
    assertTrue(allowed.contains("idempotency-key"), allowed);
    assertFalse(exchange(ask.formatted("other")).contains("allow-origin"));
    String origin = "text/plain\r\nOrigin: https://app.example.com";
    String answer = exchange(post("/v1/requests/command", origin, "hi"));
    assertTrue(answer.contains("access-control-allow-origin: https://app.example.com"), answer);
    assertTrue(answer.startsWith("HTTP/1.1 200 OK"), answer);
  }

  @Test
  void pagesOfOtherOriginsAreRejected() throws IOException {
    String origin = "text/plain\r\nOrigin: https://other.example.com";
    String keptAlive = post("/v1/requests/command", origin, "no").replace("Host: x", "Host: y");
    String answers = exchange(keptAlive + post("/v1/requests/command", "text/plain", "hi"));
    assertTrue(answers.startsWith("HTTP/1.1 403"), answers);
    assertTrue(answers.contains("content-type: application/problem+json"), answers);
    assertTrue(answers.contains("\"type\":\"urn:dedalus:problem:origin\""), answers);
    assertTrue(answers.contains("\"origin\":\"https://other.example.com\""), answers);
    assertFalse(answers.contains("allow-origin"), answers);
    assertTrue(answers.contains("HTTP/1.1 200 OK"), "the connection stays usable: " + answers);
  }

  @Test
  void clientsOfHttp10AreServedAsTheyAsk() throws IOException {
    String request = post("/v1/requests/command", "text/plain", "hi").replace("/1.1", "/1.0");
    try (RawSocket socket = new RawSocket(router.port())) {
      String kept = request.replace("Host: x", "Connection: keep-alive");
      assertTrue(socket.send(kept).readTo("}}").contains("connection: keep-alive"));
      assertTrue(socket.send(request).readAll().contains("connection: close"));
    }
  }

  @Test
  void aClientMayCloseItsSideFirst() throws IOException {
    try (RawSocket socket = new RawSocket(router.port())) {
      String two = post("/v1/requests/command", "text/plain", "hi").repeat(2);
      String answer = socket.send(two).endOutput().readAll();
      assertEquals(2, answer.split("HTTP/1.1 200 OK", -1).length - 1, answer);
    }
  }

  /** More is sent than fits into all buffers, and nothing is read. */
  @Test
  void aClientThatDoesNotReadIsCutOff() throws IOException {
    byte[] many =
        post("/v1/requests/command", "text/plain", "x".repeat(1000))
            .repeat(100)
            .getBytes(StandardCharsets.ISO_8859_1);
    try (RawSocket socket = new RawSocket(router.port())) {
      assertThrows(
          IOException.class,
          () -> {
            for (int i = 0; i < 10_000; i++) {
              socket.send(many);
            }
          });
    }
    assertEquals(1, router.counters.slow.get());
    assertTrue(exchange(post("/v1/requests/command", "text/plain", "hi")).contains("200 OK"));
  }

  @Test
  void malformedInputIsCountedAndItsConnectionClosed() throws IOException {
    for (String wrong :
        List.of(
            "NONSENSE\r\n\r\n",
            "GET / XTTP\r\n\r\n",
            "POST /v1/requests/command HTTP/1.1\r\nContent-Length: x\r\n\r\n",
            "GET /" + "a".repeat(20_000) + " HTTP/1.1\r\n\r\n",
            "DEDL" + "\u0000".repeat(12),
            "DEDL\u0001\u0012" + "\u0000".repeat(10),
            "DEDL" + "\u00ff".repeat(100))) {
      try (RawSocket socket = new RawSocket(router.port())) {
        String answer = socket.send(wrong).readAll();
        assertTrue(answer.startsWith("HTTP/1.1 400") || answer.startsWith("DEDL"), wrong);
      }
    }
    assertEquals(7, router.counters.malformed.get());
    assertTrue(exchange(post("/v1/requests/command", "text/plain", "hi")).contains("200 OK"));
  }

  @Test
  void clientGetsOneReplyPerRequest() {
    try (DedalusClient client = connect(ClientOptions.newSession())) {
      List<CompletableFuture<Reply>> futures = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        futures.add(client.send("command", Value.bytes("p" + i)));
      }
      for (int i = 0; i < 100; i++) {
        assertEquals(Value.of(i + 1), futures.get(i).join().value("id"));
        assertEquals(Value.bytes("p" + i), futures.get(i).join().value("payload"));
      }
    }
  }

  @Test
  void requestsTimeOutAndAreRefusedBeyondTheWindow() {
    ClientOptions patient = ClientOptions.newSession().withTimeout(Duration.ofMillis(300));
    try (DedalusClient client = connect(patient)) {
      List<CompletableFuture<Reply>> futures = new ArrayList<>();
      for (int i = 0; i < 201; i++) {
        futures.add(client.send("command", SILENCE));
      }
      assertEquals(RefusalReason.BUSY, refusal(futures.getLast()));
      assertEquals(RefusalReason.TIME_OUT, refusal(futures.getFirst()));
      assertEquals(RefusalReason.TIME_OUT, refusal(futures.get(199)));
      assertEquals("committed", client.send("command", Value.bytes("x")).join().relation());
    }
  }

  @Test
  void repliesAndRefusalsShareAConnection() {
    ClientOptions many =
        new ClientOptions(ClientOptions.newSession().session(), 1, Duration.ofMinutes(1), 20_000);
    try (DedalusClient client = connect(many)) {
      for (int i = 0; i < 199; i++) {
        var _ = client.send("command", SILENCE);
      }
      List<CompletableFuture<Reply>> futures = new ArrayList<>();
      for (int i = 0; i < 5_000; i++) {
        futures.add(client.send("command", Value.bytes("p" + i)));
      }
      for (int i = 0; i < futures.size(); i++) {
        if (i > 0 && futures.get(i).handle((reply, failure) -> failure != null).join()) {
          assertEquals(RefusalReason.BUSY, refusal(futures.get(i)));
        } else {
          assertEquals(Value.bytes("p" + i), futures.get(i).join().value("payload"));
        }
      }
    }
  }

  @Test
  void wronglyTypedRequestDoesNotAffectOthersInItsBatch() {
    try (DedalusClient client = connect(ClientOptions.newSession())) {
      List<CompletableFuture<Reply>> around =
          inOneBatch(
              client,
              () -> {
                assertEquals(
                    "field payload of request command must be of type bytes",
                    assertThrows(
                            IllegalArgumentException.class,
                            () -> client.send("command", Value.of(1)))
                        .getMessage());
                assertThrows(
                    IllegalArgumentException.class, () -> client.post("note", Value.of(1)));
              });
      around.forEach(future -> assertEquals("committed", future.join().relation()));
    }
  }

  @Test
  void requestLargerThanAFrameDoesNotAffectOthersInItsBatch() {
    Value huge = Value.BytesValue.wrap(new byte[FrameLayout.BODY_BYTES_MAX]);
    try (DedalusClient client = connect(ClientOptions.newSession())) {
      List<CompletableFuture<Reply>> refused = new ArrayList<>();
      inOneBatch(client, () -> refused.add(client.send("command", huge)))
          .forEach(future -> assertEquals("committed", future.join().relation()));
      assertEquals(RefusalReason.TOO_LARGE, refusal(refused.getFirst()));
      assertEquals(RefusalReason.TOO_LARGE, refusal(client.send("command", huge)));
      assertEquals("committed", client.send("command", Value.bytes("x")).join().relation());
    }
  }

  @Test
  void largestReplyArrivesBesideOthers() {
    try (DedalusClient client = connect(ClientOptions.newSession())) {
      List<CompletableFuture<Reply>> replies = new ArrayList<>();
      replies.addAll(
          inOneBatch(
              client,
              () -> {
                replies.add(client.send("command", Value.bytes("x".repeat(100))));
                replies.add(client.send("command", Value.bytes("largest")));
              }));
      replies.forEach(future -> assertEquals("committed", future.join().relation()));
    }
  }

  /** Runs an action between two valid requests, all in one pass of the client's event loop. */
  private static List<CompletableFuture<Reply>> inOneBatch(DedalusClient client, Runnable action) {
    Thread test = Thread.currentThread();
    List<CompletableFuture<Reply>> around = new ArrayList<>();
    // A callback runs on the event loop unless the reply has already arrived.
    while (around.isEmpty()) {
      client
          .send("command", Value.bytes("first"))
          .thenRun(() -> {
            if (!Thread.currentThread().equals(test)) {
              around.add(client.send("command", Value.bytes("before")));
              action.run();
              around.add(client.send("command", Value.bytes("after")));
            }
          })
          .join();
    }
    return around;
  }

  @Test
  void sessionGoesOnAfterAReconnect() {
    ClientOptions first = ClientOptions.newSession();
    DedalusClient before = connect(first);
    CompletableFuture<Reply> cutOff = before.send("command", SILENCE);
    assertEquals("committed", before.send("command", Value.bytes("x")).join().relation());
    before.close();
    assertEquals(RefusalReason.UNREACHABLE, refusal(cutOff));
    ClientOptions again = new ClientOptions(before.session(), 10, Duration.ZERO, 10);
    try (DedalusClient after = connect(again)) {
      assertEquals(before.session(), after.session());
      assertEquals(Value.of(10), after.send("command", Value.bytes("x")).join().value("id"));
    }
  }

  private static RefusalReason refusal(CompletableFuture<Reply> future) {
    CompletionException e = assertThrows(CompletionException.class, future::join);
    return e.getCause() instanceof RequestException refused
        ? refused.reason()
        : RefusalReason.MALFORMED;
  }
}
