package dev.dedalus.router.http;

import dev.dedalus.client.FlushPass;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.RequestPath;
import dev.dedalus.router.request.Requester;
import dev.dedalus.router.request.TimerWheel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Streams the outcomes of a batch, one on each line. The lines of one event loop pass share a
 * chunk. A response that is complete within its first chunk has a {@code Content-Length}.
 */
final class BatchResponse implements FlushPass.Flushable {
  static final String MEDIA_TYPE = "application/x-ndjson";

  /** The period of the blank lines that keep proxies from closing an idle response. */
  private static final long HEARTBEAT_MILLIS = 5_000;

  /** A larger chunk goes to the connection at once, which charges it to the router's memory. */
  private static final int CHUNK_BYTES = 16 * 1024;

  private static final byte[] NEWLINE = {'\n'};

  private final HttpExchange exchange;
  private final HttpVersion version;
  private final RequestPath clock;
  private final FlushPass pass;
  private final Origin origin;
  private @Nullable ByteBuf staged;
  private TimerWheel.@Nullable Deadline heartbeat;
  private int missing;

  BatchResponse(HttpExchange exchange, HttpVersion version, RequestPath clock, FlushPass pass) {
    this.exchange = exchange;
    this.version = version;
    this.clock = clock;
    this.pass = pass;
    this.origin = exchange.origin().pooled();
  }

  /** The outcome of one request. Only the first one counts. */
  final class Line implements Requester {
    private final int index;
    private boolean hasEnded;

    Line(int index) {
      this.index = index;
    }

    @Override
    public Origin origin() {
      return origin;
    }

    @Override
    public void ended(long id, Answer answer) {
      if (exchange.isAbandoned()) {
        TimerWheel.cancel(heartbeat);
        return;
      }
      switch (answer) {
        case Answer.Replied replied ->
            exchange
                .json(replied)
                .ifPresentOrElse(
                    json -> write(replied.reply().status(), ",", json),
                    () -> refuse(Problem.replyTooLarge(replied.reply().name())));
        case Answer.Refused refused -> {
          exchange.noteRefusal(refused);
          refuse(Problem.of(refused));
        }
      }
    }

    void refuse(Problem problem) {
      write(
          problem.status(),
          ",",
          ("{\"problem\":" + problem.json() + "}").getBytes(StandardCharsets.UTF_8));
    }

    /** Ends a request that has no reply. */
    void accepted() {
      write(HttpResponseStatus.ACCEPTED.code(), "", new byte[] {'{', '}'});
    }

    /** Writes the index and the status, followed by the members of a JSON object. */
    private void write(int status, String separator, byte[] object) {
      if (hasEnded) {
        return;
      }
      hasEnded = true;
      missing--;
      ByteBuf out = stage();
      out.writeBytes(
          ("{\"index\":" + index + ",\"status\":" + status + separator)
              .getBytes(StandardCharsets.UTF_8));
      if (object.length > CHUNK_BYTES) {
        // A reply can take half of the memory for conversions, so it is not copied.
        send(
            Unpooled.wrappedBuffer(
                out,
                Unpooled.wrappedBuffer(object, 1, object.length - 1),
                Unpooled.wrappedBuffer(NEWLINE)));
        return;
      }
      out.writeBytes(object, 1, object.length - 1).writeBytes(NEWLINE);
      if (missing == 0 || out.readableBytes() >= CHUNK_BYTES) {
        send(out);
      }
    }
  }

  /** Starts the response to a number of requests. */
  void expect(int requests) {
    missing = requests;
    heartbeat = clock.schedule(HEARTBEAT_MILLIS, this::beat);
    if (requests == 0) {
      send(Unpooled.EMPTY_BUFFER);
    }
  }

  private void beat() {
    if (missing > 0 && !exchange.isAbandoned()) {
      heartbeat = clock.schedule(HEARTBEAT_MILLIS, this::beat);
      stage().writeBytes(NEWLINE);
    }
  }

  private ByteBuf stage() {
    if (staged == null) {
      staged = Unpooled.buffer();
      pass.add(this);
    }
    return staged;
  }

  @Override
  public void flush() {
    if (staged != null) {
      send(staged);
    }
  }

  private void send(ByteBuf chunk) {
    staged = null;
    if (missing == 0) {
      TimerWheel.cancel(heartbeat);
    }
    if (exchange.hasStarted()) {
      exchange.produce(
          missing == 0 ? new DefaultLastHttpContent(chunk) : new DefaultHttpContent(chunk));
    } else if (missing == 0) {
      exchange.produce(HttpExchange.document(HttpResponseStatus.OK, MEDIA_TYPE, chunk));
    } else {
      exchange.produce(head(), new DefaultHttpContent(chunk));
    }
  }

  private HttpResponse head() {
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    // Without the second header, nginx would hold the lines back until its buffer is full.
    head.headers().set(HttpHeaderNames.CONTENT_TYPE, MEDIA_TYPE).set("x-accel-buffering", "no");
    if (version.equals(HttpVersion.HTTP_1_0)) {
      exchange.endConnection();
    } else {
      HttpUtil.setTransferEncodingChunked(head, true);
    }
    return head;
  }
}
