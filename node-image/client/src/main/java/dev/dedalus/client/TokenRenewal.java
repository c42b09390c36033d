package dev.dedalus.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Presents a connection's first token, and each later token of its source. */
final class TokenRenewal extends ChannelInboundHandlerAdapter {
  /** The event that asks for an immediate look at the source. */
  record Rejected() {}

  /** Less than the ten seconds for which a router retains a connection whose token has expired. */
  private static final int INTERVAL_SECONDS = 5;

  private static final Pattern TOKEN =
      Pattern.compile("\\p{Graph}{1," + Authenticate.TOKEN_BYTES_MAX + "}");

  private final TokenSource source;
  private String presented;

  /** Limits the looks at the source to one for all rejections in a read from the socket. */
  private boolean askedInThisRead;

  /**
   * Fetches the first token.
   *
   * @throws IOException if the source has no token
   */
  TokenRenewal(TokenSource source) throws IOException {
    this.source = source;
    this.presented = fetch();
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    write(ctx);
    Future<?> timer =
        ctx.executor()
            .scheduleWithFixedDelay(
                () -> renew(ctx), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    ctx.channel().closeFuture().addListener(ignored -> timer.cancel(false));
    ctx.fireChannelActive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (!(event instanceof Rejected)) {
      ctx.fireUserEventTriggered(event);
    } else if (!askedInThisRead) {
      askedInThisRead = true;
      renew(ctx);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    askedInThisRead = false;
    ctx.fireChannelRead(bytes);
  }

  private void renew(ChannelHandlerContext ctx) {
    try {
      String token = fetch();
      if (!token.equals(presented)) {
        presented = token;
        write(ctx);
        ctx.flush();
      }
    } catch (IOException | RuntimeException unavailable) {
      // The presented token may still be valid. Once it expires, the requests fail and say so.
    }
  }

  private String fetch() throws IOException {
    String token = source.token();
    if (!TOKEN.matcher(token).matches()) {
      throw new IOException(
          "a token must be one line of 1 to " + Authenticate.TOKEN_BYTES_MAX + " ASCII characters");
    }
    return token;
  }

  private void write(ChannelHandlerContext ctx) {
    ByteBuf out = ctx.alloc().ioBuffer();
    Authenticate.write(out, presented);
    var _ = ctx.write(out);
  }
}
