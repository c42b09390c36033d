package dev.dedalus.router.binary;

import dev.dedalus.client.Authenticate;
import dev.dedalus.client.FlushPass;
import dev.dedalus.client.Open;
import dev.dedalus.client.Opened;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Refused;
import dev.dedalus.client.Release;
import dev.dedalus.client.ReplyBatch;
import dev.dedalus.client.RequestBatch;
import dev.dedalus.client.Retire;
import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.router.access.Caller;
import dev.dedalus.router.access.ConnectionAccess;
import dev.dedalus.router.access.Rejection;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.Requester;
import dev.dedalus.router.request.Retirable;
import dev.dedalus.router.request.Session;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client connection that carries one session over the binary protocol
 * (docs/reference/client-api.md).
 */
public final class BinaryConnection extends SimpleChannelInboundHandler<Frame>
    implements FlushPass.Flushable, Requester, Session.Listener, Retirable {
  private static final int BATCH_BYTES = 256 * 1024;
  private static final int FIRST_BYTES = 4 * 1024;

  /** The limit on unsent bytes, above which the router disconnects a client that does not read. */
  public static final int UNSENT_BYTES_MAX = 64 * 1024 * 1024;

  private final BinaryApi requests;
  private final FlushPass pass;
  private final ClientFrames decoder;

  /** Null on a router without rules. */
  private final @Nullable BinaryAuthentication authentication;

  private @Nullable Origin origin;
  private boolean ended;
  private boolean retiring;
  private boolean wantsNotice;
  private boolean hasNotice;
  private @Nullable ChannelHandlerContext context;
  private @Nullable ClientValue session;
  private long timeoutMillis;
  private @Nullable ByteBuf staged;
  private @Nullable ReplyBatch batch;

  /**
   * Creates the handler of a connection.
   *
   * @param decoder the connection's decoder, which accepts only small frames until a session opens
   * @param access the connection's credentials, if the router has rules
   */
  public BinaryConnection(
      BinaryApi requests, FlushPass pass, ClientFrames decoder, Optional<ConnectionAccess> access) {
    this.decoder = decoder;
    this.authentication = access.map(BinaryAuthentication::new).orElse(null);
    decoder.limit(Authenticate.TOKEN_BYTES_MAX);
    this.requests = requests;
    this.pass = pass;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
    origin = new Origin(ctx.channel().remoteAddress());
  }

  @Override
  public @Nullable Origin origin() {
    return origin;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, Frame frame)
      throws MalformedFrameException {
    try {
      if (ended) {
        return;
      }
      switch (frame.type()) {
        case AUTHENTICATE -> authenticate(ctx, Authenticate.read(frame));
        case OPEN -> open(ctx, Open.read(frame));
        case REQUESTS -> take(frame);
        case RELEASE -> release(Release.read(frame));
        case RETIRE -> {
          Retire.read(frame);
          wantsNotice = true;
          sendNoticeIfDue();
        }
        default ->
            throw new MalformedFrameException(
                "a client must not send a " + frame.type() + " frame");
      }
    } finally {
      frame.body().release();
    }
  }

  /** A router without rules ignores tokens, so that clients can send them before rules exist. */
  private void authenticate(ChannelHandlerContext ctx, String token) {
    if (authentication != null) {
      authentication.present(token).ifPresent(rejection -> end(ctx, rejection));
    }
  }

  private void open(ChannelHandlerContext ctx, Open open) throws MalformedFrameException {
    if (session != null) {
      throw new MalformedFrameException("received a second OPEN frame on one connection");
    }
    Optional<String> caller = Optional.empty();
    List<String> forbidden = List.of();
    if (authentication != null) {
      switch (authentication.open()) {
        case Caller known -> caller = known.scope();
        case Rejection rejection -> {
          end(ctx, rejection);
          return;
        }
      }
      forbidden = authentication.forbidden(requests.catalogue());
      checkPeriodically(ctx, authentication);
    }
    BinaryApi.Admission admission = requests.open(open, caller, this);
    if (admission.refusal().isPresent()) {
      end(ctx, admission.refusal().get());
      return;
    }
    session = admission.session();
    timeoutMillis = requests.timeoutMillis(open);
    decoder.limit(FrameLayout.BODY_BYTES_MAX);
    ByteBuf out = ctx.alloc().buffer();
    new Opened(
            admission.number(),
            requests.payloadBytesMax(),
            requests.catalogue(),
            forbidden,
            true,
            true,
            requests.details(),
            requests.deployment())
        .write(out);
    var _ = ctx.write(out);
    pass.add(this);
  }

  /** Closes the connection once its caller has had no valid credentials or no rule for a while. */
  private void checkPeriodically(ChannelHandlerContext ctx, BinaryAuthentication credentials) {
    long millis = requests.authenticationMillis();
    Runnable check =
        () -> {
          if (ended) {
            // The client has not read the final frame.
            var _ = ctx.close();
          } else {
            credentials.check().ifPresent(rejection -> end(ctx, rejection));
          }
        };
    Future<?> timer =
        ctx.executor().scheduleWithFixedDelay(check, millis, millis, TimeUnit.MILLISECONDS);
    ctx.channel().closeFuture().addListener(_ -> timer.cancel(false));
  }

  private void take(Frame frame) throws MalformedFrameException {
    ClientValue client = session;
    if (client == null) {
      throw new MalformedFrameException("received requests before the OPEN frame");
    }
    RequestBatch.read(
        frame,
        requests.input(),
        requests.count(),
        (number, id, low, fields) -> {
          if (authentication == null || passes(authentication, number, id)) {
            requests.submit(client, number, id, low, fields, timeoutMillis, this);
          }
        });
  }

  private void release(Release release) throws MalformedFrameException {
    if (session == null) {
      throw new MalformedFrameException("received a RELEASE frame before the OPEN frame");
    }
    if (authentication == null || authentication.isValid()) {
      requests.release(session, release);
    }
  }

  /** Rejects a request that the caller may not send, and returns false in that case. */
  private boolean passes(BinaryAuthentication credentials, int number, long id) {
    Optional<Rejection> rejection =
        credentials.authorize(requests.catalogue().requests().get(number).name());
    if (rejection.isPresent()) {
      requests.counters().binaryRequests.increment();
      refuse(new Refused(id, rejection.get().reason(), rejection.get().detail()));
    }
    return rejection.isEmpty();
  }

  @Override
  public void ended(long id, Answer answer) {
    switch (answer) {
      case Answer.Replied replied -> reply(replied);
      case Answer.Refused refused -> {
        if (refused.reason() == RefusalReason.STOPPING) {
          retire();
        }
        refuse(new Refused(id, refused.reason(), refused.detail()));
      }
    }
  }

  @Override
  public void retire() {
    retiring = true;
    sendNoticeIfDue();
  }

  private void sendNoticeIfDue() {
    ChannelHandlerContext ctx = context;
    if (retiring
        && wantsNotice
        && !hasNotice
        && !ended
        && session != null
        && ctx != null
        && ctx.channel().isActive()) {
      hasNotice = true;
      endReplies();
      Retire.write(staged(ctx));
    }
  }

  @Override
  public void further(Answer.Replied reply) {
    if (authentication == null || authentication.isValid()) {
      reply(reply);
    }
  }

  private void reply(Answer.Replied answer) {
    ChannelHandlerContext ctx = context;
    if (ctx == null || !ctx.channel().isActive()) {
      return;
    }
    if (answer.row().left() > BATCH_BYTES) {
      // A reply can fill a frame alone, so a large one does not join a batch.
      endReplies();
    }
    if (batch == null) {
      batch = new ReplyBatch(staged(ctx));
    }
    batch.add(answer.reply().number(), answer.row());
    writeIfFull(ctx);
  }

  private void refuse(Refused refused) {
    ChannelHandlerContext ctx = context;
    if (ctx == null || !ctx.channel().isActive()) {
      return;
    }
    endReplies();
    refused.write(staged(ctx));
    writeIfFull(ctx);
  }

  /**
   * Returns the buffer that is sent at the end of this pass. Refusals share the buffer, because
   * they are the majority of frames under overload.
   */
  private ByteBuf staged(ChannelHandlerContext ctx) {
    if (staged == null) {
      staged = ctx.alloc().heapBuffer(FIRST_BYTES);
      pass.add(this);
    }
    return staged;
  }

  private void endReplies() {
    if (batch != null) {
      batch.end();
      batch = null;
    }
  }

  private void writeIfFull(ChannelHandlerContext ctx) {
    if (staged != null && staged.readableBytes() > BATCH_BYTES) {
      write(ctx);
    }
  }

  @Override
  public void flush() {
    ChannelHandlerContext ctx = context;
    if (ctx == null) {
      return;
    }
    write(ctx);
    ctx.flush();
    if (ctx.channel().isActive() && !ctx.channel().isWritable()) {
      requests.counters().slow.increment();
      var _ = ctx.close();
    }
  }

  private void write(ChannelHandlerContext ctx) {
    endReplies();
    if (staged != null) {
      var _ = ctx.write(staged);
      staged = null;
    }
  }

  /**
   * Rejects a discarded request. Closes a connection that is idle without a session, or that is
   * half-closed, because the binary protocol needs both directions.
   */
  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (event instanceof ClientFrames.Discarded(long id) && session != null && !ended) {
      requests.counters().binaryRequests.increment();
      requests.counters().unparsed.increment();
      ended(id, Answer.Refused.NO_MEMORY);
    } else if (event instanceof ClientFrames.Discarded
        || event instanceof ChannelInputShutdownEvent
        || event instanceof SslCloseCompletionEvent
        || (event instanceof IdleStateEvent && session == null)) {
      var _ = ctx.close();
    } else {
      super.userEventTriggered(ctx, event);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    Objects.requireNonNull(origin).leave();
    if (staged != null) {
      staged.release();
      staged = null;
      batch = null;
    }
    if (session != null) {
      requests.close(session, this);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof IOException) {
      var _ = ctx.close();
      return;
    }
    requests.counters().malformed.increment();
    Throwable reason = cause.getCause() instanceof MalformedFrameException inner ? inner : cause;
    end(ctx, new Refused(0, RefusalReason.MALFORMED, String.valueOf(reason.getMessage())));
  }

  private void end(ChannelHandlerContext ctx, Rejection rejection) {
    end(ctx, new Refused(0, rejection.reason(), rejection.detail()));
  }

  private void end(ChannelHandlerContext ctx, Refused refused) {
    ended = true;
    write(ctx);
    ByteBuf out = ctx.alloc().buffer();
    refused.write(out);
    ctx.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE);
  }
}
