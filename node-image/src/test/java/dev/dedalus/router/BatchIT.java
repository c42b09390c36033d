package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BatchIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String SILENCE = "c2lsZW5jZQ==";
  private static final String LARGEST = "bGFyZ2VzdA==";
  private static final String DEFECT = "ZGVmZWN0";
  private static final String PLAIN = command("YQ==", "");

  private final HttpClient http = HttpClient.newHttpClient();
  private EchoRouter router = new EchoRouter(RouterLimits.standard());

  BatchIT() throws IOException {}

  @AfterEach
  void close() {
    http.close();
    router.close();
  }

  static String command(String payload, String more) {
    return "{\"request\": \"command\", \"fields\": {\"payload\": \"%s\"}%s}\n"
        .formatted(payload, more);
  }

  static String call(String query, String headers, String body) {
    return "POST /v1/batch%s HTTP/1.1\r\n%sContent-Length: %d\r\n\r\n%s"
        .formatted(query, headers, body.length(), body);
  }

  private HttpResponse<String> post(String path, String body) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + router.port() + path))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Returns the status of each line by index, with the member that a problem blames. */
  private List<String> outcomes(String query, String... lines) throws Exception {
    HttpResponse<String> response = post("/v1/batch" + query, String.join("\n", lines));
    assertEquals(200, response.statusCode(), response.body());
    SortedMap<Integer, String> found = new TreeMap<>();
    for (String text : response.body().lines().filter(one -> !one.isEmpty()).toList()) {
      JsonNode line = JSON.readTree(text);
      String outcome =
          line.path("status")
              + " "
              + line.at("/problem/parameter").asText()
              + line.at("/problem/field").asText();
      assertNull(found.put(line.required("index").asInt(), outcome.strip()));
    }
    assertEquals(IntStream.range(0, found.size()).boxed().toList(), List.copyOf(found.keySet()));
    return List.copyOf(found.values());
  }

  @Test
  void eachRequestHasItsOwnOutcome() throws Exception {
    assertEquals(
        List.of(
            "200",
            "400",
            "404",
            "400 k",
            "400 payload",
            "400 keys",
            "400 id",
            "400 key",
            "400 request",
            "400 fields",
            "400",
            "202",
            "500",
            "200"),
        outcomes(
            "",
            PLAIN,
            "{\"request\":",
            "{\"request\": \"x\"}",
            "{\"request\": \"put\", \"fields\": {\"k\": -101}}",
            "{\"request\": \"command\"}",
            command("", ", \"keys\": \"a\""),
            command("", ", \"id\": 1"),
            command("", ", \"key\": 1"),
            "[]",
            "{\"request\": \"note\", \"fields\": []}",
            PLAIN.strip() + PLAIN,
            "{\"request\": \"note\", \"fields\": {\"text\": \"a\"}}",
            command(DEFECT, ""),
            PLAIN));
    assertEquals(2, router.sessions.size());
    assertEquals(14, router.counters.httpRequests.get());
  }

  @Test
  void aFileFromWindowsIsLikeAnyOther() throws Exception {
    assertEquals(
        List.of("200", "200"),
        outcomes("", "\uFEFF\r\n" + PLAIN.strip() + "\r\n \r\n" + PLAIN.strip()));
    assertEquals(List.of(), outcomes("", ""));
    assertTrue(post("/v1/batch", "{\0}\0").body().contains("UTF-16"));
  }

  @Test
  void aBatchBeyondTheLimitSendsNothing() throws Exception {
    assertEquals(413, post("/v1/batch", PLAIN.repeat(1025)).statusCode());
    assertEquals(0, router.sessions.size());
    assertEquals(Collections.nCopies(1024, "200"), outcomes("", PLAIN.repeat(1024)));
  }

  @Test
  void theWindowAndTheTimeoutApplyToEachRequest() throws Exception {
    router.close();
    router = new EchoRouter(RouterLimits.standard().withWindow(2));
    assertEquals(
        List.of("504", "504", "429"), outcomes("?timeout=1ms", command(SILENCE, "").repeat(3)));
  }

  @Test
  void largeRepliesStayIntactAmongSmallOnes() throws Exception {
    assertEquals(
        Collections.nCopies(4, "200"), outcomes("", (PLAIN + command(LARGEST, "")).repeat(2)));
  }

  @Test
  void linesAndHeartbeatsArriveWhileARequestIsOpen() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), router.port());
        RawSocket raw = new RawSocket(socket)) {
      socket.setSoTimeout(60_000);
      String start = raw.send(call("?timeout=5m", "", command(SILENCE, "") + PLAIN)).readTo("}}\n");
      assertTrue(
          start.endsWith(
              "{\"index\":1,\"status\":200,\"reply\":\"committed\",\"fields\":{\"id\":2,\"payload\":\"YQ==\"}}\n"),
          start);
      assertEquals("\r\n1\r\n\n\r\n", raw.readTo("\n\n\r\n"));
    }
  }

  @Test
  void aPipelinedResponseWaitsForTheEndOfAStream() throws IOException {
    String streamed = call("?timeout=200ms", "", "x\n" + command(SILENCE, ""));
    try (RawSocket socket = new RawSocket(router.port())) {
      String all = socket.send(streamed + streamed + call("", "", PLAIN)).endOutput().readAll();
      assertEquals(
          List.of(
              "HTTP",
              "0,\"status\":400",
              "1,\"status\":504",
              "HTTP",
              "0,\"status\":400",
              "1,\"status\":504",
              "HTTP",
              "0,\"status\":200"),
          Pattern.compile("HTTP|\\d,\"status\":\\d+")
              .matcher(all)
              .results()
              .map(found -> found.group())
              .toList());
    }
  }

  /** By default, nginx uses this version. */
  @Test
  void closingTheConnectionEndsAStreamOfHttp10() throws IOException {
    try (RawSocket socket = new RawSocket(router.port())) {
      String all =
          socket
              .send(call("", "Connection: keep-alive\r\n", PLAIN.repeat(500)).replace("1.1", "1.0"))
              .readAll();
      List<String> lines =
          all.substring(all.indexOf("\r\n\r\n")).lines().filter(line -> !line.isEmpty()).toList();
      assertEquals(500, lines.size());
      assertTrue(lines.stream().allMatch(line -> line.startsWith("{\"index\":")));
    }
  }

  @Test
  void aKeyMeansTheSameAsInAHeader() throws Exception {
    assertEquals(
        List.of("200", "422"),
        outcomes("", command("YQ==", ", \"key\": \"é\""), command("Yg==", ", \"key\": \"é\"")));
    try (RawSocket socket = new RawSocket(router.port())) {
      socket
          .send(
              ("POST /v1/requests/command HTTP/1.1\r\nIdempotency-Key: é\r\n"
                      + "Content-Type: text/plain\r\nContent-Length: 1\r\n\r\na")
                  .getBytes(StandardCharsets.UTF_8))
          .readTo("}}");
      assertTrue(
          socket
              .send(call("", "Idempotency-Key: k\r\n", PLAIN))
              .readTo("}")
              .startsWith("HTTP/1.1 400"));
    }
    ClientValue ofBatch = router.sessions.remove();
    assertEquals(List.of(ofBatch), List.copyOf(router.sessions));
  }

  @Test
  void aSessionCarriesTheIdsOfTheClient() throws Exception {
    String session = JSON.readTree(post("/v1/sessions", "").body()).path("session").asText();
    String query = "?session=" + session + "&low=7";
    assertEquals(
        List.of("200", "400 id", "400 id", "400 key", "422"),
        outcomes(
            query,
            command("YQ==", ", \"id\": 7"),
            command("", ", \"id\": 6"),
            PLAIN,
            command("", ", \"id\": 8, \"key\": \"k\""),
            command("Yg==", ", \"id\": 7.0")));
    assertEquals("client:" + session, router.sessions.remove().toString());
    assertTrue(
        post("/v1/batch" + query + "&integers=strings", command("", ", \"id\": 9007199254740993"))
            .body()
            .contains("\"id\":\"9007199254740993\""));
    for (String wrong :
        List.of(
            "?session=" + session,
            query.replace("low=7", "low=-1"),
            "?low=1&session=" + "0".repeat(32),
            "?low=1",
            "?integers=x")) {
      assertEquals(400, post("/v1/batch" + wrong, PLAIN).statusCode(), wrong);
    }
  }

  @Test
  void aReleaseNamesSessionsAndLows() throws Exception {
    String session = JSON.readTree(post("/v1/sessions", "").body()).path("session").asText();
    String release = "{\"" + session + "\": 7}";
    assertEquals(200, post("/v1/release", release).statusCode());
    assertEquals(200, post("/v1/release", release.replace(": 7", ": 7.0")).statusCode());
    for (String wrong : List.of("", "[]", "{\"a\": 7}", release.replace(": 7", ": 0.5"))) {
      assertEquals(400, post("/v1/release", wrong).statusCode(), wrong);
    }
  }

  @Test
  void aSingleCallCanAskForStrings() throws Exception {
    assertEquals(
        "{\"reply\":\"committed\",\"fields\":{\"id\":\"1\",\"payload\":\"\"}}",
        post("/v1/requests/command?integers=strings", "{\"payload\": \"\"}").body());
  }
}
