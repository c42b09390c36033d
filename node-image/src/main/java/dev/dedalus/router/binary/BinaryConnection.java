package dev.dedalus.router.binary;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.Open;
import dev.dedalus.client.Opened;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Refused;
import dev.dedalus.client.ReplyBatch;
import dev.dedalus.client.RequestBatch;
import dev.dedalus.frame.Frame;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.Session;
import dev.dedalus.router.request.Waiter;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A client connection that carries one session over the binary protocol (docs/wire-clients.md). */
public final class BinaryConnection extends SimpleChannelInboundHandler<Frame>
    implements FlushPass.Flushable, Waiter, Session.Listener {
  private static final int BATCH_BYTES = 256 * 1024;
  private static final int FIRST_BYTES = 4 * 1024;

  /** The limit on unsent bytes, above which the router disconnects a client that does not read. */
  public static final int UNSENT_BYTES_MAX = 64 * 1024 * 1024;

  private final BinaryApi requests;
  private final FlushPass pass;
  private @Nullable ChannelHandlerContext context;
  private @Nullable ClientValue session;
  private long timeoutMillis;
  private @Nullable ByteBuf staged;
  private @Nullable ReplyBatch batch;

  public BinaryConnection(BinaryApi requests, FlushPass pass) {
    this.requests = requests;
    this.pass = pass;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, Frame frame)
      throws MalformedFrameException {
    try {
      switch (frame.type()) {
        case OPEN -> open(ctx, Open.read(frame));
        case REQUESTS -> take(frame);
        default ->
            throw new MalformedFrameException(
                "a client must not send a " + frame.type() + " frame");
      }
    } finally {
      frame.body().release();
    }
  }

  private void open(ChannelHandlerContext ctx, Open open) throws MalformedFrameException {
    if (session != null) {
      throw new MalformedFrameException("received a second OPEN frame on one connection");
    }
    BinaryApi.Admission admission = requests.open(open, this);
    if (admission.refusal().isPresent()) {
      end(ctx, admission.refusal().get());
      return;
    }
    session = admission.session();
    timeoutMillis = requests.timeoutMillis(open);
    ByteBuf out = ctx.alloc().ioBuffer();
    new Opened(admission.session(), requests.payloadBytesMax(), requests.catalogue()).write(out);
    var _ = ctx.write(out);
    pass.add(this);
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
        (number, id, low, fields) ->
            requests.submit(client, number, id, low, fields, timeoutMillis, this));
  }

  @Override
  public void ended(long id, Answer answer) {
    switch (answer) {
      case Answer.Replied replied -> reply(replied);
      case Answer.Refused refused -> refuse(new Refused(id, refused.reason(), refused.detail()));
    }
  }

  @Override
  public void further(Answer.Replied reply) {
    reply(reply);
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
      staged = ctx.alloc().ioBuffer(FIRST_BYTES);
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
    if (!ctx.channel().isWritable()) {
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

  /** Closes a half-closed connection, because the binary protocol needs both directions. */
  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (event instanceof ChannelInputShutdownEvent) {
      var _ = ctx.close();
    } else {
      super.userEventTriggered(ctx, event);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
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

  private void end(ChannelHandlerContext ctx, Refused refused) {
    write(ctx);
    ByteBuf out = ctx.alloc().ioBuffer();
    refused.write(out);
    ctx.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE);
  }
}
