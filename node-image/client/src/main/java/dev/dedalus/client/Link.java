package dev.dedalus.client;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameDecoder;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.tls.TlsFailures;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A low-level connection to a router, which carries one session. The requests of one event loop
 * pass are sent in one write. All methods except {@link #open} and {@link #close} must be called on
 * the loop's thread.
 */
public final class Link extends SimpleChannelInboundHandler<Frame> implements FlushPass.Flushable {
  private static final int CONNECT_MILLIS_MAX = 5_000;
  private static final int BATCH_BYTES = 256 * 1024;
  private static final int FIRST_BYTES = 4 * 1024;
  private static final String CLOSED = "the router closed the connection";

  /** Receives the router's messages on the loop's thread. */
  public interface Listener {
    /** Receives a reply. */
    void replied(ReplyForm reply, Row row);

    /** Receives the rejection or timeout of a request. */
    void refused(long id, RefusalReason reason, String detail);

    /**
     * Reports that the client should connect again. The router still answers this connection for a
     * while, but may reject requests as {@link RefusalReason#STOPPING}.
     */
    default void retiring() {}

    /** Reports that the connection has closed. No further calls follow. */
    void closed(String why);
  }

  private final Open open;
  private final Listener listener;
  private final FlushPass pass;
  private final CompletableFuture<Link> opening = new CompletableFuture<>();
  private @Nullable ChannelHandlerContext context;
  private @Nullable Opened opened;
  private @Nullable ClientCodecs codecs;
  private @Nullable ByteBuf staged;
  private @Nullable RequestBatch batch;
  private long low;
  private String why = CLOSED;

  private Link(Open open, Listener listener, EventLoop loop) {
    this.open = open;
    this.listener = listener;
    this.pass = new FlushPass(loop);
  }

  /**
   * Connects to a router and opens a session. The future completes on the loop's thread, and fails
   * with a {@link RequestException} if the router is unreachable or rejects the session.
   */
  public static CompletableFuture<Link> open(
      EventLoop loop, SocketAddress router, Open open, Listener listener) {
    return open(loop, router, ClientSecurity.NONE, open, listener);
  }

  /**
   * Connects with TLS or credentials. The future also fails if a file of the security settings is
   * invalid, with the reason {@link RefusalReason#UNAUTHENTICATED}.
   */
  public static CompletableFuture<Link> open(
      EventLoop loop, SocketAddress router, ClientSecurity security, Open open, Listener listener) {
    Link link = new Link(open, listener, loop);
    List<ChannelHandler> handlers = new ArrayList<>();
    CompletableFuture<?> prepared = CompletableFuture.completedFuture(handlers);
    try {
      security.engine(router).map(SslHandler::new).ifPresent(handlers::add);
      if (security.tokens().isPresent()) {
        prepared = TokenRenewal.start(security.tokens().get()).thenAccept(handlers::add);
      }
    } catch (IOException e) {
      prepared = CompletableFuture.failedFuture(e);
    }
    var _ =
        prepared.whenCompleteAsync(
            (_, failure) -> {
              if (failure != null) {
                Throwable cause =
                    Objects.requireNonNullElse(
                        failure instanceof CompletionException ? failure.getCause() : null,
                        failure);
                link.opening.completeExceptionally(
                    new RequestException(
                        RefusalReason.UNAUTHENTICATED, String.valueOf(cause.getMessage())));
              } else if (!link.opening.isDone()) {
                connect(link, loop, router, handlers);
              }
            },
            loop);
    return link.opening;
  }

  private static void connect(
      Link link, EventLoop loop, SocketAddress router, List<ChannelHandler> handlers) {
    ChannelFuture connecting =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
            .handler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    handlers.forEach(channel.pipeline()::addLast);
                    channel.pipeline().addLast(new FrameDecoder(), link);
                  }
                })
            .connect(router);
    connecting.addListener(done -> {
      if (!done.isSuccess()) {
        link.opening.completeExceptionally(
            new RequestException(
                RefusalReason.UNREACHABLE,
                "cannot connect to a router at " + router + ": " + done.cause().getMessage()));
      }
    });
    var _ =
        link.opening.whenComplete((opened, failure) -> {
          if (failure != null && !(failure instanceof RequestException)) {
            // The caller has cancelled the attempt, or has let it time out.
            var unusedClose = connecting.channel().close();
          }
        });
  }

  /** Returns the open session. */
  public ClientValue session() {
    return requireOpened().session();
  }

  /** Returns the protocol's requests and replies. */
  public Catalogue catalogue() {
    return requireOpened().catalogue();
  }

  /** Returns the router's limit on the encoded size of one request's fields. */
  public int payloadBytesMax() {
    return requireOpened().payloadBytesMax();
  }

  /** Returns the requests that the caller was not allowed to send when the session was opened. */
  public List<String> forbiddenRequests() {
    return requireOpened().forbidden();
  }

  /** Returns {@link Opened#deployment}. */
  public Optional<String> deployment() {
    return requireOpened().deployment();
  }

  /** Returns {@link Opened#details}. */
  public Map<String, FieldDetails> details() {
    return requireOpened().details();
  }

  /**
   * Stages a request. The listener receives a refusal if the request does not fit a frame.
   *
   * @param number the request's number in the catalogue
   * @param id an id that is unique in the session
   * @param leastOpen the lowest id for which the client is still waiting
   * @throws IllegalArgumentException if the number or the types of the fields are wrong; nothing is
   *     staged then
   */
  public void send(int number, long id, long leastOpen, Row fields) {
    ChannelHandlerContext ctx = context;
    if (ctx == null || codecs == null) {
      throw new IllegalStateException("the link is not open");
    }
    codecs.check(number, fields);
    if (batch != null && (Wait.is(low) || Wait.is(leastOpen))) {
      // A wait needs a frame of its own.
      write(ctx);
    }
    if (batch == null) {
      staged = ctx.alloc().ioBuffer(FIRST_BYTES);
      batch = new RequestBatch(staged);
      pass.add(this);
      low = leastOpen;
    }
    // One low applies to the whole frame, and must not exceed any of its ids.
    low = Math.min(low, leastOpen);
    batch.add(number, id, codecs.request(number), fields);
    if (batch.bytes() > FrameLayout.BODY_BYTES_MAX) {
      // The earlier requests take at most BATCH_BYTES, so this one is far above the payload limit.
      batch.removeLast();
      String detail = "the request's fields exceed the limit of " + payloadBytesMax() + " bytes";
      ctx.executor().execute(() -> listener.refused(id, RefusalReason.TOO_LARGE, detail));
    } else if (batch.bytes() > BATCH_BYTES) {
      write(ctx);
    }
  }

  /** Stages a release after the earlier requests, unless the router does not offer releases. */
  void release(Release release) {
    ChannelHandlerContext ctx = context;
    if (ctx != null && requireOpened().offersRelease()) {
      write(ctx);
      ByteBuf out = ctx.alloc().ioBuffer();
      release.write(out);
      var _ = ctx.write(out);
      pass.add(this);
    }
  }

  @Override
  public void flush() {
    if (context != null) {
      write(context);
      context.flush();
    }
  }

  /** Closes the connection. Any thread may call this method. */
  public void close() {
    ChannelHandlerContext ctx = context;
    if (ctx != null) {
      var _ = ctx.close();
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    context = ctx;
    ByteBuf out = ctx.alloc().ioBuffer();
    open.write(out);
    var _ = ctx.writeAndFlush(out);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, Frame frame)
      throws MalformedFrameException {
    try {
      take(ctx, frame);
    } finally {
      frame.body().release();
    }
  }

  private void take(ChannelHandlerContext ctx, Frame frame) throws MalformedFrameException {
    switch (frame.type()) {
      case OPENED -> {
        Opened read = Opened.read(frame);
        opened = read;
        codecs = new ClientCodecs(read.catalogue());
        if (read.offersRetire()) {
          ByteBuf out = ctx.alloc().ioBuffer();
          Retire.write(out);
          var _ = ctx.writeAndFlush(out);
        }
        opening.complete(this);
      }
      case RETIRE -> {
        Retire.read(frame);
        listener.retiring();
      }
      case REPLIES -> {
        if (codecs == null) {
          throw new MalformedFrameException("received replies before the session was opened");
        }
        List<ReplyForm> forms = catalogue().replies();
        ReplyBatch.read(frame, codecs, (number, row) -> listener.replied(forms.get(number), row));
      }
      case REFUSED -> {
        Refused refused = Refused.read(frame);
        if (refused.id() == 0) {
          why = refused.detail();
          opening.completeExceptionally(new RequestException(refused.reason(), refused.detail()));
        } else {
          if (refused.reason() == RefusalReason.UNAUTHENTICATED) {
            ctx.pipeline().fireUserEventTriggered(new TokenRenewal.Rejected());
          }
          listener.refused(refused.id(), refused.reason(), refused.detail());
        }
      }
      default ->
          throw new MalformedFrameException("a router must not send a " + frame.type() + " frame");
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (staged != null) {
      staged.release();
      staged = null;
      batch = null;
    }
    if (opened == null && why.equals(CLOSED)) {
      why += " without a response; it may require TLS, or have too many connections";
    }
    opening.completeExceptionally(new RequestException(RefusalReason.UNREACHABLE, why));
    listener.closed(why);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
      why = "the TLS handshake failed: " + TlsFailures.describe(handshake.cause());
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (why.equals(CLOSED)) {
      why =
          cause.getCause() instanceof SSLException tls
              ? "TLS failed: " + TlsFailures.describe(tls)
              : "the connection failed: " + cause.getMessage();
    }
    var _ = ctx.close();
  }

  private void write(ChannelHandlerContext ctx) {
    if (batch != null && staged != null) {
      if (batch.isEmpty()) {
        staged.release();
      } else {
        batch.end(low);
        var _ = ctx.write(staged);
      }
      batch = null;
      staged = null;
    }
  }

  private Opened requireOpened() {
    if (opened == null) {
      throw new IllegalStateException("the link is not open");
    }
    return opened;
  }
}
