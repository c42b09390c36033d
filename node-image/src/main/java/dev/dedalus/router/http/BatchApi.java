package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.client.FlushPass;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.RequestPath;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.service.ServiceSink;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves batches and their sessions (docs/reference/batches.md). */
final class BatchApi {
  static final String BATCH = "/v1/batch";
  static final String SESSIONS = "/v1/sessions";
  static final String RELEASE = "/v1/release";

  private static final List<String> MEMBERS = List.of("request", "fields", "id", "key", "wait");

  private final RequestTypes types;
  private final HttpFields fields;
  private final ServiceSink sink;
  private final RequestPath path;
  private final SessionNumbers numbers;
  private final FlushPass pass;
  private final ClientCounters counters;

  /** What the requests of a batch share. */
  private record Batch(
      int size,
      Optional<BatchSession> session,
      IntegerFormat integers,
      Optional<HttpAuthentication> authentication) {}

  BatchApi(RequestTypes types, HttpFields fields, HttpApi.Backend backend) {
    this.types = types;
    this.fields = fields;
    this.sink = backend.sink();
    this.path = backend.path();
    this.numbers = backend.numbers();
    this.pass = backend.pass();
    this.counters = backend.counters();
  }

  /** Responds with a new session number. The router stores nothing for it. */
  void openSession(HttpExchange exchange) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("session", SessionNumbers.digits(numbers.draw()));
    types.deduplicated().forEach(json.putArray("deduplicated")::add);
    exchange.complete(HttpResponseStatus.OK, "application/json", json.toString());
  }

  /** Releases all sessions in the body, or none if one is invalid. */
  void release(
      FullHttpRequest request, Optional<HttpAuthentication> authentication, HttpExchange exchange)
      throws ProblemException {
    byte[] body = ByteBufUtil.getBytes(request.content());
    JsonNode lows = fields.parse(body, new BatchLine(0, body.length));
    if (!lows.isObject()) {
      throw new ProblemException(Problem.body("expected an object such as {SESSION: LOW}"));
    }
    List<BatchSession> sessions = new ArrayList<>();
    for (Map.Entry<String, JsonNode> member : lows.properties()) {
      sessions.add(BatchSession.of(member.getKey(), member.getValue()));
    }
    String caller = authentication.isPresent() ? authentication.get().scope() : null;
    for (BatchSession one : sessions) {
      sink.release(
          caller == null ? one.number() : SessionNumbers.ofCaller(caller, one.number()), one.low());
    }
    exchange.complete(HttpResponseStatus.OK, "application/json", "{}");
  }

  /**
   * Sends the requests of a batch.
   *
   * @throws ProblemException only before the first request has been sent
   */
  void submit(
      FullHttpRequest request,
      QueryStringDecoder uri,
      long timeoutMillis,
      Optional<HttpAuthentication> authentication,
      HttpExchange exchange)
      throws ProblemException {
    byte[] body = ByteBufUtil.getBytes(request.content());
    List<BatchLine> lines = BatchLine.split(body);
    Batch batch =
        new Batch(lines.size(), BatchSession.of(uri), IntegerFormat.of(uri), authentication);
    // The connection has counted the call as one request.
    counters.httpRequests.add(Math.max(0, lines.size() - 1));
    exchange.writeIntegersAs(batch.integers());
    BatchResponse response = new BatchResponse(exchange, request.protocolVersion(), path, pass);
    response.expect(lines.size());
    for (int index = 0; index < lines.size(); index++) {
      BatchResponse.Line outcome = response.new Line(index);
      try {
        HttpCall call = read(batch, fields.parse(body, lines.get(index)));
        call.submit(sink, timeoutMillis, outcome);
        if (!call.type().form().answered()) {
          outcome.accepted();
        }
      } catch (ProblemException refused) {
        outcome.refuse(refused.problem());
      } catch (RuntimeException defect) {
        outcome.refuse(Problem.internal(Causes.describe(defect)));
      }
    }
  }

  private HttpCall read(Batch batch, JsonNode line) throws ProblemException {
    RequestType type = type(line);
    String caller =
        batch.authentication().isPresent()
            ? batch.authentication().get().authorize(type.form().name())
            : null;
    JsonNode given = line.path("fields");
    if (!given.isObject() && line.hasNonNull("fields")) {
      throw new ProblemException(
          Problem.parameter("fields", "expected a JSON object with the request's fields"));
    }
    Optional<HttpCall.Identity> identity = identity(batch, line);
    long waitMillis = HttpCall.parseWait(type, text(line, "wait"));
    // The attempts of a wait have no low of their own, so they free all earlier answers.
    if (waitMillis > 0
        && batch.session().isPresent()
        && (batch.size() > 1 || identity.orElseThrow().id() != batch.session().get().low())) {
      throw new ProblemException(
          Problem.parameter(
              "wait",
              "a request that waits must be the only open request of its session; give it another session, or a key"));
    }
    return new HttpCall(
        type, HttpFields.read(type, given, batch.integers()), caller, identity, waitMillis);
  }

  private RequestType type(JsonNode line) throws ProblemException {
    for (Map.Entry<String, JsonNode> member : line.properties()) {
      if (!MEMBERS.contains(member.getKey())) {
        throw new ProblemException(
            Problem.parameter(
                member.getKey(), "a line has only the members " + String.join(", ", MEMBERS)));
      }
    }
    String name = text(line, "request");
    if (name == null) {
      throw new ProblemException(
          Problem.parameter(
              "request", "expected a line such as {\"request\": NAME, \"fields\": {...}}"));
    }
    return types.named(name);
  }

  private static Optional<HttpCall.Identity> identity(Batch batch, JsonNode line)
      throws ProblemException {
    String key = text(line, "key");
    if (batch.session().isPresent()) {
      if (key != null) {
        throw new ProblemException(
            Problem.parameter("key", "a request in a session has an id instead of a key"));
      }
      return Optional.of(batch.session().get().identify(line.path("id")));
    }
    if (line.hasNonNull("id")) {
      throw new ProblemException(
          Problem.parameter("id", "an id needs the query parameters session and low"));
    }
    // The bytes of a header are read as Latin-1, and a key must mean the same in both places.
    return key == null
        ? Optional.empty()
        : HttpCall.Identity.ofKey(
            "key", new String(key.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
  }

  private static @Nullable String text(JsonNode line, String member) throws ProblemException {
    JsonNode value = line.path(member);
    if (!value.isTextual() && !value.isMissingNode() && !value.isNull()) {
      throw new ProblemException(Problem.parameter(member, "expected a string"));
    }
    return value.textValue();
  }
}
