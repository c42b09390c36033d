package dev.dedalus.router.http;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.client.FlushPass;
import dev.dedalus.router.memory.BufferPool;
import dev.dedalus.router.memory.ClientOutput;
import dev.dedalus.router.memory.MemoryPools;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.Retirable;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.AsciiString;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client's HTTP/1.1 connection. Requests may be pipelined, and responses are sent in request
 * order.
 */
public final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest>
    implements FlushPass.Flushable, Retirable {
  private static final int PIPELINED_MAX = 128;

  /** How long a client that is rejected while still sending has to read the response. */
  private static final int LINGER_SECONDS = 5;

  /** How long the last response of a retiring connection waits for a pipelined request. */
  private static final int SILENCE_MILLIS = 50;

  private static final AsciiString FORWARDED_FOR = AsciiString.cached("x-forwarded-for");
  private static final AsciiString FORWARDED = AsciiString.cached("forwarded");

  private final HttpApi requests;
  private final CorsPolicy cors;
  private final Optional<HttpAuthentication> authentication;
  private final FlushPass pass;
  private final ClientCounters counters;
  private final ArrayDeque<HttpExchange> exchanges = new ArrayDeque<>();
  private final PipelinedInput input;
  private final MemoryPools memory;
  private final Origin origin;
  private final SocketAddress localAddress;

  /** The responses that wait for the response to an earlier request. */
  private final BufferPool.Holder blocked;

  private long blockedBytes;
  private @Nullable ChannelHandlerContext context;
  private boolean closing;
  private boolean retiring;

  /** The exchange whose response waits for a pipelined request, and whether that wait is over. */
  private @Nullable HttpExchange delayed;

  private boolean silent;

  /** The exchange that is being handled. If that throws, nothing else would complete it. */
  private @Nullable HttpExchange handled;

  /** Whether the client has ended its output, by a half-close or a TLS close_notify alert. */
  private boolean inputEnded;

  /** Counts the changes of writability, so that a scheduled check can detect that it is stale. */
  private int turns;

  public HttpConnection(
      Channel channel,
      PipelinedInput input,
      MemoryPools memory,
      HttpApi requests,
      CorsPolicy cors,
      Optional<HttpAuthentication> authentication,
      FlushPass pass,
      ClientCounters counters) {
    this.authentication = authentication;
    this.requests = requests;
    this.cors = cors;
    this.pass = pass;
    this.counters = counters;
    this.input = input;
    this.origin = new Origin(channel.remoteAddress());
    this.localAddress = channel.localAddress();
    this.memory = memory;
    this.blocked = memory.unread().blockedHolder(() -> ClientOutput.reset(channel));
    channel
        .closeFuture()
        .addListener(_ -> {
          origin.leave();
          exchanges.forEach(HttpExchange::abandon);
          exchanges.clear();
          blocked.hold(0);
        });
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
    if (closing) {
      return;
    }
    counters.httpRequests.increment();
    if (request.decoderResult().equals(BodyAggregator.DISCARDED)
        || (request.decoderResult().isSuccess()
            && !memory.tryParse(request.content().readableBytes(), System::nanoTime))) {
      counters.unparsed.increment();
      begin(KeepAlive.of(request)).refuse(Problem.of(Answer.Refused.NO_MEMORY));
      return;
    }
    if (request.decoderResult().isFailure()) {
      malformed(request.decoderResult().cause().getMessage());
      return;
    }
    Optional<Problem> unauthenticated = authentication.flatMap(HttpAuthentication::problem);
    if (unauthenticated.isPresent()) {
      closing = true;
      begin(KeepAlive.ENDS).refuse(unauthenticated.get());
      return;
    }
    HttpExchange exchange = begin(KeepAlive.of(request), originOf(request));
    if (cors.permits(request.headers(), localAddress)) {
      handled = exchange;
      requests.handle(request, authentication, exchange);
      handled = null;
    } else {
      exchange.refuse(Problem.origin(request.headers().get(HttpHeaderNames.ORIGIN)));
    }
    if (retiring) {
      drain();
    }
    pace(ctx);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    endIfAnswered(ctx);
  }

  /**
   * An idle connection stays open, because its client may be sending a request. The next response
   * closes it.
   */
  @Override
  public void retire() {
    retiring = true;
    drain();
  }

  /** Reads further requests only while few are pending and the client reads its responses. */
  private void pace(ChannelHandlerContext ctx) {
    boolean reads = exchanges.size() < PIPELINED_MAX && ctx.channel().isWritable();
    if (reads != ctx.channel().config().isAutoRead()) {
      ctx.channel().config().setAutoRead(reads);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    turns++;
    pace(ctx);
    if (ctx.channel().isWritable()) {
      endIfAnswered(ctx);
    } else {
      watch(ctx);
    }
  }

  /** Closes the connection if the client makes no progress reading within the time limit. */
  private void watch(ChannelHandlerContext ctx) {
    long unread = ctx.channel().bytesBeforeWritable();
    int since = turns;
    Runnable look =
        () -> {
          if (since != turns || !ctx.channel().isActive()) {
            return;
          }
          if (ctx.channel().bytesBeforeWritable() < unread) {
            watch(ctx);
          } else {
            counters.slow.increment();
            var _ = ctx.close();
          }
        };
    var _ = ctx.executor().schedule(look, requests.limits().unreadMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    switch (event) {
      case IdleStateEvent _ when exchanges.isEmpty() -> {
        var _ = ctx.close();
      }
      case ChannelInputShutdownEvent _ when ((SocketChannel) ctx.channel()).isOutputShutdown() -> {
        var _ = ctx.close();
      }
      case ChannelInputShutdownEvent _, SslCloseCompletionEvent _ -> {
        inputEnded = true;
        origin.leave();
        endIfAnswered(ctx);
      }
      case BodyAggregator.Exceeded _ -> {
        counters.tooLarge.increment();
        closing = true;
        begin(KeepAlive.ENDS).refuse(Problem.tooLarge(requests.limits().payloadBytes()));
      }
      default -> super.userEventTriggered(ctx, event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    HttpExchange interrupted = handled;
    handled = null;
    if (interrupted != null) {
      interrupted.refuse(Problem.internal(Causes.describe(cause)));
    } else if (cause instanceof java.io.IOException) {
      var _ = ctx.close();
    } else if (!closing) {
      malformed(Causes.describe(cause));
    }
  }

  @Override
  public void flush() {
    if (context != null) {
      context.flush();
    }
  }

  private void malformed(@Nullable String detail) {
    counters.malformed.increment();
    closing = true;
    begin(KeepAlive.ENDS)
        .refuse(Problem.malformed(detail == null ? "the input is not valid HTTP" : detail));
  }

  /** Any client can forge these headers, and then gains as much as by opening new connections. */
  private Origin originOf(FullHttpRequest request) {
    String client = request.headers().get(FORWARDED_FOR, request.headers().get(FORWARDED));
    return client == null ? origin : origin.proxiedFor(client);
  }

  private HttpExchange begin(KeepAlive keepAlive) {
    return begin(keepAlive, origin);
  }

  private HttpExchange begin(KeepAlive keepAlive, Origin from) {
    HttpExchange exchange = new HttpExchange(keepAlive, from, requests.replyJson(), this::produced);
    exchanges.add(exchange);
    return exchange;
  }

  private void produced(long bytes) {
    blockedBytes += bytes;
    drain();
  }

  private void drain() {
    ChannelHandlerContext ctx = context;
    if (ctx == null || !ctx.channel().isOpen()) {
      return;
    }
    while (!exchanges.isEmpty() && !exchanges.getFirst().output().isEmpty()) {
      HttpExchange first = exchanges.getFirst();
      retiring |= first.needsOtherRouter();
      if (first.output().element() instanceof HttpResponse head) {
        if (retiring && exchanges.size() == 1 && first.keepAlive() != KeepAlive.ENDS) {
          if (!awaitSilence(ctx, first)) {
            break;
          }
          closing = true;
          first.endConnection();
        }
        first.keepAlive().tell(head);
      }
      writeNext(ctx, first);
    }
    blocked.hold(ctx.channel().isOpen() ? blockedBytes : 0);
    pass.add(this);
    pace(ctx);
    endIfAnswered(ctx);
  }

  private void writeNext(ChannelHandlerContext ctx, HttpExchange first) {
    HttpObject part = first.output().remove();
    blockedBytes -= HttpExchange.cost(part);
    blocked.hold(0);
    boolean last = false;
    if (part instanceof LastHttpContent) {
      exchanges.removeFirst();
      last = first.keepAlive() == KeepAlive.ENDS;
    }
    if (!last) {
      var _ = ctx.write(part, ctx.voidPromise());
    } else if (closing) {
      ctx.write(part).addListener(sent -> linger(ctx));
    } else {
      ctx.write(part).addListener(ChannelFutureListener.CLOSE);
    }
  }

  /**
   * Returns whether no request has followed an exchange for a while, and starts that wait. A
   * request that is on its way when the connection closes would fail.
   */
  private boolean awaitSilence(ChannelHandlerContext ctx, HttpExchange exchange) {
    if (!exchange.equals(delayed)) {
      delayed = exchange;
      silent = false;
      Runnable over =
          () -> {
            silent = exchange.equals(delayed);
            drain();
          };
      var _ = ctx.executor().schedule(over, SILENCE_MILLIS, TimeUnit.MILLISECONDS);
    }
    return silent || requests.isStopping();
  }

  /** Closes a half-closed connection once all its requests have been answered. */
  private void endIfAnswered(ChannelHandlerContext ctx) {
    if (inputEnded && exchanges.isEmpty() && !input.isPending() && ctx.channel().isWritable()) {
      ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }
  }

  /**
   * Closes a connection whose client may still be sending. After an immediate close, late data
   * would reset the connection and the client's host would discard the response. The router
   * therefore reads and drops input for a while.
   */
  private static void linger(ChannelHandlerContext ctx) {
    OutputShutdown.of((SocketChannel) ctx.channel());
    Runnable close =
        () -> {
          var _ = ctx.close();
        };
    var _ = ctx.executor().schedule(close, LINGER_SECONDS, TimeUnit.SECONDS);
  }
}
