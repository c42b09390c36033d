package dev.dedalus.router.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/**
 * Ends an old, busy HTTP connection with {@code Connection: close}. A Service balances connections
 * and not requests, so an added router would otherwise receive no load from existing clients.
 *
 * <p>A connection that has pipelined requests stays open, because closing it could fail some. So
 * does one that sends batches, because their session has its home at this router.
 */
public final class ConnectionAge extends ChannelDuplexHandler {
  /** Each connection gets an age between this and twice this, so that clients return one by one. */
  static final Duration AGE_MIN = Duration.ofMinutes(2);

  /** A new connection, with its TLS handshake, then costs little for each request. */
  static final int REQUESTS_MIN = 1_000;

  private final LongSupplier nanos;
  private final long endNanos;
  private long requests;
  private boolean isAnswering;
  private boolean hasPipelined;
  private boolean isEnding;

  /**
   * Creates the handler of a new connection, which must directly precede {@link HttpConnection}.
   */
  public ConnectionAge(LongSupplier nanos) {
    this.nanos = nanos;
    long ageMin = AGE_MIN.toNanos();
    this.endNanos = nanos.getAsLong() + ThreadLocalRandom.current().nextLong(ageMin, 2 * ageMin);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (isEnding) {
      // A request after the last one would be executed, but never answered.
      ReferenceCountUtil.release(message);
      return;
    }
    if (message instanceof HttpRequest request) {
      hasPipelined |= isAnswering;
      isAnswering = true;
      if (++requests >= REQUESTS_MIN && isDue(request)) {
        isEnding = true;
        HttpUtil.setKeepAlive(request, false);
      }
    }
    ctx.fireChannelRead(message);
  }

  private boolean isDue(HttpRequest request) {
    return !hasPipelined
        && nanos.getAsLong() - endNanos >= 0
        && !request.uri().startsWith("/v1/batch");
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (message instanceof LastHttpContent) {
      isAnswering = false;
    }
    var _ = ctx.write(message, promise);
  }
}
