package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.router.access.Rejection;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.RangeViolation;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.List;
import java.util.Map;

/**
 * An RFC 9457 problem document.
 *
 * @param status the HTTP status code
 * @param kind the stable suffix of the type {@code urn:dedalus:problem:KIND}
 * @param title a summary that is the same for all problems of a kind
 * @param detail the explanation of this occurrence
 * @param members the extension members, in order
 * @param headers additional response headers
 */
record Problem(
    int status,
    String kind,
    String title,
    String detail,
    ObjectNode members,
    Map<String, String> headers) {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final String RETRY_AFTER_SECONDS = "1";

  /** A field is missing, unknown or of the wrong type. */
  static Problem field(String field, String detail) {
    return of(400, "field", "Invalid field", detail).with("field", field);
  }

  /** The body does not match its media type. */
  static Problem body(String detail) {
    return of(400, "body", "Invalid request body", detail);
  }

  static Problem internal(String cause) {
    return of(
        500,
        "failed",
        "Request failed",
        "an internal error occurred in the router; the request may have taken effect: " + cause);
  }

  /** The HTTP request itself does not parse. */
  static Problem malformed(String detail) {
    return of(400, "malformed", "Malformed request", detail);
  }

  /** A URL parameter, a header or a member of a batch's line is invalid. */
  static Problem parameter(String name, String detail) {
    return of(400, "parameter", "Invalid parameter", detail).with("parameter", name);
  }

  static Problem noLetter(String id) {
    return of(
        404,
        "path",
        "Unknown path",
        "there is no dead letter " + id + "; list them again, because a split changes their ids");
  }

  /** A web page sent the request, and its origin is not allowed. */
  static Problem origin(String origin) {
    String detail =
        "web pages of the origin "
            + origin
            + " may not send requests; to allow them, add the origin to spec.access.allowedOrigins";
    return of(403, "origin", "Origin not allowed", detail).with("origin", origin);
  }

  /** The protocol has no such request. */
  static Problem noRequest(String name, List<String> known) {
    Problem problem = of(404, "request", "Unknown request", "the protocol has no request " + name);
    var list = problem.members.putArray("requests");
    known.forEach(list::add);
    return problem;
  }

  /** Nothing is served at this path. */
  static Problem noPath(String path) {
    return of(
        404,
        "path",
        "Unknown path",
        path
            + " does not exist; use POST /v1/requests/{name}, POST /v1/batch or GET /openapi.json");
  }

  /** The path does not allow the request's method. */
  static Problem method(PathMethods allowed) {
    return of(
            405, "method", "Method not allowed", "this path requires the method " + allowed.first())
        .withHeader(HttpHeaderNames.ALLOW.toString(), allowed.all());
  }

  /** The body is larger than the limit. */
  static Problem tooLarge(int bytesMax) {
    return size("the body exceeds the limit of " + bytesMax + " bytes", "bytesMax", bytesMax);
  }

  /** The body is within its limit, but its fields are too large in the wire encoding. */
  static Problem encodedTooLarge(int bytes, int bytesMax) {
    String detail =
        "the fields take %d bytes in the binary encoding, and the limit is %d; send fewer values"
            .formatted(bytes, bytesMax);
    return size(detail, "bytesMax", bytesMax);
  }

  /** A batch has more lines than the limit. */
  static Problem batchTooLarge(int requestsMax) {
    return size(
        "the batch exceeds the limit of " + requestsMax + " requests; none was sent",
        "requestsMax",
        requestsMax);
  }

  private static Problem size(String detail, String member, int limit) {
    Problem problem = of(413, "size", "Request too large", detail);
    problem.members.put(member, limit);
    return problem;
  }

  static Problem replyTooLarge(String reply) {
    String detail =
        "the reply %s exceeds %d MiB as JSON; the request may have taken effect; ask for less data"
            .formatted(reply, ReplyJson.BYTES_MAX >> 20);
    return of(new Answer.Refused(RefusalReason.REPLY_TOO_LARGE, detail));
  }

  /** The request does not accept this media type. */
  static Problem mediaType(String detail) {
    return of(415, "media-type", "Unsupported media type", detail);
  }

  /** The body has an unsupported content encoding. */
  static Problem encoding(String given) {
    return of(
            415,
            "encoding",
            "Unsupported content encoding",
            "expected gzip or deflate, not " + given)
        .withHeader(HttpHeaderNames.ACCEPT_ENCODING.toString(), "gzip, deflate");
  }

  /** Maps a rejection or a timeout to its HTTP problem. */
  static Problem of(Answer.Refused refused) {
    return switch (refused.reason()) {
      case BUSY -> later(429, "busy", "Too many requests", refused.detail());
      case QUOTA -> of(507, "quota", "The storage quota is exceeded", refused.detail());
      case TOO_LARGE -> of(413, "size", "Request too large", refused.detail());
      case MALFORMED -> of(400, "malformed", "Malformed request", refused.detail());
      case UNREACHABLE, SESSION ->
          later(503, "unreachable", "Destination unreachable", refused.detail());
      case STOPPING -> later(503, "stopping", "Router is shutting down", refused.detail());
      case TIME_OUT -> of(504, "time-out", "Request timed out", refused.detail());
      case INVALID -> of(400, "invalid", "Invalid request", refused.detail());
      case CONSTRAINT -> of(409, "constraint", "Constraint violated", refused.detail());
      case KEY_REUSED -> of(422, "key-reused", "Idempotency key reused", refused.detail());
      case REPLY_TOO_LARGE -> of(500, "reply-too-large", "Reply too large", refused.detail());
      case ANSWER_FREED -> of(500, "answer-freed", "Answer no longer stored", refused.detail());
      case FAILED -> of(500, "failed", "Request failed", refused.detail());
      case UNAUTHENTICATED -> unauthenticated(refused.detail(), "Bearer");
      case FORBIDDEN -> of(403, "forbidden", "Forbidden", refused.detail());
    };
  }

  /** A field is outside its declared range. */
  static Problem of(RangeViolation violation) {
    return of(violation.refusal()).with("field", violation.field());
  }

  /** Maps a failed authentication or authorization to its HTTP problem. */
  static Problem of(Rejection rejection) {
    return switch (rejection.cause()) {
      case INVALID_TOKEN, UNKNOWN_KEY, WRONG_AUDIENCE, EXPIRED ->
          unauthenticated(rejection.detail(), "Bearer error=\"invalid_token\"");
      case NO_TLS, NO_CREDENTIALS, INVALID_CERTIFICATE, FORBIDDEN ->
          of(new Answer.Refused(rejection.reason(), rejection.detail()));
    };
  }

  /** Creates a 401 problem with a challenge as in RFC 6750. */
  private static Problem unauthenticated(String detail, String challenge) {
    return of(401, "unauthenticated", "Authentication required", detail)
        .withHeader(HttpHeaderNames.WWW_AUTHENTICATE.toString(), challenge);
  }

  /** Returns the document as JSON. */
  String json() {
    ObjectNode document = NODES.objectNode();
    document.put("type", "urn:dedalus:problem:" + kind);
    document.put("title", title);
    document.put("status", status);
    document.put("detail", detail);
    document.setAll(members);
    return document.toString();
  }

  private static Problem of(int status, String kind, String title, String detail) {
    return new Problem(status, kind, title, detail, NODES.objectNode(), Map.of());
  }

  /** Creates a problem with {@code Retry-After}, for a request that may succeed later. */
  private static Problem later(int status, String kind, String title, String detail) {
    return of(status, kind, title, detail)
        .withHeader(HttpHeaderNames.RETRY_AFTER.toString(), RETRY_AFTER_SECONDS);
  }

  private Problem withHeader(String name, String value) {
    return new Problem(status, kind, title, detail, members, Map.of(name, value));
  }

  private Problem with(String member, String value) {
    members.put(member, value);
    return this;
  }
}
