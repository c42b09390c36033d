package dev.dedalus.router.http;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.Waiter;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** One HTTP request and its response, which is queued until earlier responses have been sent. */
final class HttpExchange implements Waiter {
  /** The maximum length of an {@code Idempotency-Key}, in characters. */
  static final int KEY_LENGTH_MAX = 256;

  private final KeepAlive keepAlive;
  private final Origin origin;
  private final Consumer<FullHttpResponse> completed;
  private boolean abandoned;
  private Optional<FullHttpResponse> response = Optional.empty();
  private boolean needsOtherRouter;

  /**
   * Starts an exchange.
   *
   * @param keepAlive whether the connection stays open after the response
   * @param completed is called when the response is ready
   */
  HttpExchange(KeepAlive keepAlive, Origin origin, Consumer<FullHttpResponse> completed) {
    this.origin = origin;
    this.keepAlive = keepAlive;
    this.completed = completed;
  }

  @Override
  public Origin origin() {
    return origin;
  }

  /** Drops the response, because the connection has closed. */
  void abandon() {
    abandoned = true;
    response = Optional.empty();
  }

  KeepAlive keepAlive() {
    return keepAlive;
  }

  /** Returns whether the response tells the client to retry at another router. */
  boolean needsOtherRouter() {
    return needsOtherRouter;
  }

  /** Returns the response, or empty if it is not ready yet. */
  Optional<FullHttpResponse> response() {
    return response;
  }

  @Override
  public void ended(long id, Answer answer) {
    if (abandoned) {
      return;
    }
    switch (answer) {
      case Answer.Replied replied -> reply(replied);
      case Answer.Refused refused -> {
        needsOtherRouter = refused.reason() == RefusalReason.STOPPING;
        refuse(Problem.of(refused));
      }
    }
  }

  /** Responds with a problem document. */
  void refuse(Problem problem) {
    FullHttpResponse document =
        document(
            HttpResponseStatus.valueOf(problem.status()),
            "application/problem+json",
            problem.json().getBytes(StandardCharsets.UTF_8));
    problem.headers().forEach((name, value) -> document.headers().set(name, value));
    complete(document);
  }

  /** Responds with 202 to a request that has no reply, unless the request was already rejected. */
  void accepted() {
    if (response.isEmpty()) {
      complete(HttpResponseStatus.ACCEPTED, "application/json", "{}");
    }
  }

  /** Responds to {@code OPTIONS} with the methods that the path allows. */
  void allowed(PathMethods methods) {
    FullHttpResponse none =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NO_CONTENT);
    none.headers().set(HttpHeaderNames.ALLOW, methods.all());
    complete(none);
  }

  /** Responds with a document. */
  void complete(HttpResponseStatus status, String mediaType, String text) {
    complete(document(status, mediaType, text.getBytes(StandardCharsets.UTF_8)));
  }

  private void complete(FullHttpResponse whole) {
    if (response.isEmpty()) {
      response = Optional.of(whole);
      completed.accept(whole);
    }
  }

  private static FullHttpResponse document(
      HttpResponseStatus status, String mediaType, byte[] text) {
    FullHttpResponse document =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(text));
    document.headers().set(HttpHeaderNames.CONTENT_TYPE, mediaType);
    document.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, document.content().readableBytes());
    return document;
  }

  private void reply(Answer.Replied replied) {
    Optional<byte[]> json = ReplyJson.of(replied);
    if (json.isPresent()) {
      complete(
          document(
              HttpResponseStatus.valueOf(replied.reply().status()),
              "application/json",
              json.get()));
    } else {
      String detail =
          "the reply %s exceeds %d MiB as JSON; the request may have taken effect; ask for less data"
              .formatted(replied.reply().name(), ReplyJson.BYTES_MAX >> 20);
      refuse(Problem.of(new Answer.Refused(RefusalReason.REPLY_TOO_LARGE, detail)));
    }
  }
}
