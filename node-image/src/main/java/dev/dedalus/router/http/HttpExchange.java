package dev.dedalus.router.http;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.Requester;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.LongConsumer;

/** One HTTP request and its response, which is queued until earlier responses have been sent. */
final class HttpExchange implements Requester {
  /** The objects of a response or a chunk, without its body. */
  private static final int PART_BYTES = 512;

  /** The names are constants. The values are still validated, because some quote the request. */
  private static final HttpHeadersFactory HEADERS =
      DefaultHttpHeadersFactory.headersFactory().withNameValidation(false);

  private final Origin origin;
  private final ReplyJson json;
  private final LongConsumer produced;
  private final Queue<HttpObject> output = new ArrayDeque<>(1);
  private KeepAlive keepAlive;
  private IntegerFormat integers = IntegerFormat.NUMBERS;
  private boolean abandoned;
  private boolean started;
  private boolean needsOtherRouter;

  /**
   * Starts an exchange.
   *
   * @param keepAlive whether the connection stays open after the response
   * @param produced receives the {@link #cost} of each addition to the output
   */
  HttpExchange(KeepAlive keepAlive, Origin origin, ReplyJson json, LongConsumer produced) {
    this.json = json;
    this.origin = origin;
    this.keepAlive = keepAlive;
    this.produced = produced;
  }

  @Override
  public Origin origin() {
    return origin;
  }

  /** Drops the response, because the connection has closed. */
  void abandon() {
    abandoned = true;
    output.clear();
  }

  boolean isAbandoned() {
    return abandoned;
  }

  /** Returns whether the response has its status. */
  boolean hasStarted() {
    return started;
  }

  void writeIntegersAs(IntegerFormat format) {
    integers = format;
  }

  /** Returns a reply as JSON in this exchange's format, or empty if that is too large. */
  Optional<byte[]> json(Answer.Replied replied) {
    return json.of(replied, integers);
  }

  /** Makes this response the last one of its connection. */
  void endConnection() {
    keepAlive = KeepAlive.ENDS;
  }

  KeepAlive keepAlive() {
    return keepAlive;
  }

  /** Returns whether the response tells the client to retry at another router. */
  boolean needsOtherRouter() {
    return needsOtherRouter;
  }

  /** Records a refusal that the response reports. */
  void noteRefusal(Answer.Refused refused) {
    needsOtherRouter |= refused.reason() == RefusalReason.STOPPING;
  }

  /** Returns the parts of the response that the connection has not taken yet. */
  Queue<HttpObject> output() {
    return output;
  }

  /** Adds a whole response, or its next parts. */
  void produce(HttpObject... parts) {
    started = true;
    if (!abandoned) {
      long bytes = 0;
      for (HttpObject part : parts) {
        output.add(part);
        bytes += cost(part);
      }
      produced.accept(bytes);
    }
  }

  /** Returns the memory that a part of the output takes. */
  static int cost(HttpObject part) {
    return PART_BYTES + (part instanceof HttpContent chunk ? chunk.content().capacity() : 0);
  }

  @Override
  public void ended(long id, Answer answer) {
    if (abandoned) {
      return;
    }
    switch (answer) {
      case Answer.Replied replied -> reply(replied);
      case Answer.Refused refused -> {
        noteRefusal(refused);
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
    complete(HttpResponseStatus.ACCEPTED, "application/json", "{}");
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
    if (!started) {
      produce(whole);
    }
  }

  private static FullHttpResponse document(
      HttpResponseStatus status, CharSequence mediaType, byte[] text) {
    return document(status, mediaType, Unpooled.wrappedBuffer(text));
  }

  static FullHttpResponse document(
      HttpResponseStatus status, CharSequence mediaType, ByteBuf body) {
    HttpHeaders headers =
        HEADERS
            .newHeaders()
            .add(HttpHeaderNames.CONTENT_TYPE, mediaType)
            .addInt(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
    return new DefaultFullHttpResponse(
        HttpVersion.HTTP_1_1, status, body, headers, EmptyHttpHeaders.INSTANCE);
  }

  private void reply(Answer.Replied replied) {
    Optional<byte[]> body = json(replied);
    if (body.isPresent()) {
      complete(
          document(
              HttpResponseStatus.valueOf(replied.reply().status()),
              HttpHeaderValues.APPLICATION_JSON,
              body.get()));
    } else {
      refuse(Problem.replyTooLarge(replied.reply().name()));
    }
  }
}
