package dev.dedalus.router.http;

import dev.dedalus.client.FlushPass;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RequestPath;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.service.ServiceSink;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** Routes HTTP paths to the protocol's requests and to their description. */
public final class HttpApi {
  private static final String PREFIX = "/v1/requests/";
  private static final AsciiString IDEMPOTENCY_KEY = AsciiString.cached("Idempotency-Key");
  private static final AsciiString PREFER = AsciiString.cached("Prefer");

  private final RequestTypes types;
  private final HttpFields fields = new HttpFields();
  private final ReplyJson replyJson = new ReplyJson();
  private final ServiceSink sink;
  private final BatchApi batches;
  private final RouterLimits limits;
  private final OpenApi.Documents openApi;

  /** The parts of a router that execute and count the requests. */
  public record Backend(
      ServiceSink sink,
      RequestPath path,
      SessionNumbers numbers,
      FlushPass pass,
      ClientCounters counters) {}

  public HttpApi(
      String title,
      List<RequestType> requests,
      List<ReplyType> replies,
      Backend backend,
      RouterLimits limits) {
    this.types = new RequestTypes(requests);
    this.sink = backend.sink();
    this.batches = new BatchApi(types, fields, backend);
    this.limits = limits;
    this.openApi = OpenApi.describe(title, requests, replies, limits);
  }

  public RouterLimits limits() {
    return limits;
  }

  ReplyJson replyJson() {
    return replyJson;
  }

  /** Returns whether the router rejects new requests, because it is about to exit. */
  boolean isStopping() {
    return sink.isStopping();
  }

  /**
   * Handles a request. The same thread completes the exchange, immediately or later.
   *
   * @param authentication has accepted the request's caller; empty on a router without rules
   */
  void handle(
      FullHttpRequest request, Optional<HttpAuthentication> authentication, HttpExchange exchange) {
    try {
      QueryStringDecoder uri = new QueryStringDecoder(target(request.uri()));
      String path = path(uri);
      if (DeadLetterApi.serves(path) && sink.deadLetters().isPresent()) {
        new DeadLetterApi(sink.deadLetters().get(), exchange).handle(request, uri, authentication);
        return;
      }
      PathMethods methods = methods(path);
      methods.require(request);
      if (request.method().equals(HttpMethod.OPTIONS)) {
        exchange.allowed(methods);
      } else if (path.equals(BatchApi.BATCH)) {
        requireDecoded(request);
        requireNoKey(request);
        batches.submit(request, uri, timeoutMillis(uri, request), authentication, exchange);
      } else if (path.equals(BatchApi.SESSIONS)) {
        batches.openSession(exchange);
      } else if (path.equals(BatchApi.RELEASE)) {
        requireDecoded(request);
        batches.release(request, authentication, exchange);
      } else if (methods == PathMethods.TAKES) {
        submit(path.substring(PREFIX.length()), uri, request, authentication, exchange);
      } else if (methods == PathMethods.TELLS) {
        exchange.complete(
            HttpResponseStatus.OK,
            "application/json",
            authentication.isPresent() ? openApi.secured() : openApi.open());
      } else {
        throw new ProblemException(Problem.noPath(path));
      }
    } catch (ProblemException e) {
      exchange.refuse(e.problem());
    }
  }

  private static PathMethods methods(String path) throws ProblemException {
    if (path.startsWith(PREFIX)) {
      return PathMethods.TAKES;
    }
    return switch (path) {
      case "/openapi.json" -> PathMethods.TELLS;
      case BatchApi.BATCH, BatchApi.SESSIONS, BatchApi.RELEASE -> PathMethods.TAKES;
      case "*" -> PathMethods.ANY;
      default -> throw new ProblemException(Problem.noPath(path));
    };
  }

  /** Strips the scheme and authority from a request target in absolute form, as sent to proxies. */
  private static String target(String uri) {
    int server = uri.indexOf("://");
    if (server < 0 || uri.startsWith("/")) {
      return uri;
    }
    int path = uri.indexOf('/', server + 3);
    return path < 0 ? "/" : uri.substring(path);
  }

  private void submit(
      String name,
      QueryStringDecoder uri,
      FullHttpRequest request,
      Optional<HttpAuthentication> authentication,
      HttpExchange exchange)
      throws ProblemException {
    RequestType entry = types.named(name);
    String caller = authentication.isPresent() ? authentication.get().authorize(name) : null;
    requireDecoded(request);
    long timeoutMillis = timeoutMillis(uri, request);
    IntegerFormat integers = IntegerFormat.of(uri);
    String mediaType = header(request, HttpHeaderNames.CONTENT_TYPE);
    List<String> waits = uri.parameters().get("wait");
    exchange.writeIntegersAs(integers);
    new HttpCall(
            entry,
            fields.read(entry, mediaType, ByteBufUtil.getBytes(request.content()), integers),
            caller,
            HttpCall.Identity.ofKey(IDEMPOTENCY_KEY.toString(), header(request, IDEMPOTENCY_KEY)),
            HttpCall.parseWait(entry, waits == null ? null : waits.getFirst()))
        .submit(sink, timeoutMillis, exchange);
    if (!entry.form().answered()) {
      exchange.accepted();
    }
  }

  /** Ignoring the header would make a client believe that it can retry the batch. */
  private static void requireNoKey(FullHttpRequest batch) throws ProblemException {
    if (batch.headers().contains(IDEMPOTENCY_KEY)) {
      throw new ProblemException(
          Problem.parameter(
              IDEMPOTENCY_KEY.toString(),
              "a batch has no key of its own; give each line the member key"));
    }
  }

  /** The pipeline has removed the encodings that it knows. */
  private static void requireDecoded(FullHttpRequest request) throws ProblemException {
    String encoding = header(request, HttpHeaderNames.CONTENT_ENCODING);
    if (!encoding.isEmpty() && !encoding.equalsIgnoreCase("identity")) {
      throw new ProblemException(Problem.encoding(encoding));
    }
  }

  private long timeoutMillis(QueryStringDecoder uri, FullHttpRequest request)
      throws ProblemException {
    List<String> given = uri.parameters().getOrDefault("timeout", List.of());
    if (!given.isEmpty()) {
      OptionalLong millis = RequestTimeout.ofDuration(given.getFirst());
      if (millis.isEmpty() || millis.getAsLong() > limits.timeoutMillisMax()) {
        throw new ProblemException(
            Problem.parameter(
                "timeout",
                "expected a duration such as 500ms, 2s or 1m, at most "
                    + limits.timeoutMillisMax()
                    + "ms"));
      }
      return millis.getAsLong();
    }
    long preferred =
        RequestTimeout.ofPreference(header(request, PREFER)).orElse(limits.timeoutMillisDefault());
    return Math.min(preferred, limits.timeoutMillisMax());
  }

  private static String path(QueryStringDecoder uri) throws ProblemException {
    try {
      return uri.path();
    } catch (IllegalArgumentException e) {
      throw new ProblemException(Problem.parameter("path", "the path cannot be decoded"));
    }
  }

  private static String header(FullHttpRequest request, CharSequence name) {
    return Objects.requireNonNullElse(request.headers().get(name), "");
  }
}
