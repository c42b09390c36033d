package dev.dedalus.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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

  private boolean isFetching;

  private TokenRenewal(TokenSource source, String first) {
    this.source = source;
    this.presented = first;
  }

  /** Fetches the first token. The future fails if the source has none. */
  static CompletableFuture<TokenRenewal> start(TokenSource source) {
    return fetch(source).thenApply(first -> new TokenRenewal(source, first));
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

  /** Without a new token, the presented one may still be valid. If not, the requests say so. */
  private void renew(ChannelHandlerContext ctx) {
    if (isFetching) {
      return;
    }
    isFetching = true;
    CompletableFuture<String> next = fetch(source);
    var _ =
        next.whenCompleteAsync(
            (token, failure) -> {
              isFetching = false;
              if (failure == null && !token.equals(presented)) {
                presented = token;
                write(ctx);
                ctx.flush();
              }
            },
            next.isDone() ? Runnable::run : ctx.executor());
  }

  /** The user's own source may block, so it gets a thread. */
  private static CompletableFuture<String> fetch(TokenSource source) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return checked(source.token());
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        },
        source instanceof TokenFile ? Runnable::run : Thread::startVirtualThread);
  }

  private static String checked(String token) throws IOException {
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
