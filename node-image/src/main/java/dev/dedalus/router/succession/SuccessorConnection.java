package dev.dedalus.router.succession;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.client.FlushPass;
import dev.dedalus.client.Opened;
import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.transport.Refuse;
import dev.dedalus.transport.forwarding.Forward;
import dev.dedalus.transport.forwarding.ForwardOpen;
import dev.dedalus.transport.forwarding.ForwardResult;
import dev.dedalus.transport.tls.ConnectionGuard;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One connection to a router of the next plan. */
final class SuccessorConnection extends SimpleChannelInboundHandler<Frame>
    implements FlushPass.Flushable {
  /** How long a successor may send nothing, not even a heartbeat. */
  private static final int SILENCE_SECONDS_MAX = 3;

  private final Successors owner;
  private final int number;
  private final ForwardOpen open;
  private @Nullable Channel channel;
  private @Nullable CatalogueMapping mapping;
  private String failure = "it closed the connection";

  SuccessorConnection(Successors owner, int number, ForwardOpen open) {
    this.owner = owner;
    this.number = number;
    this.open = open;
  }

  int number() {
    return number;
  }

  /** Returns whether the handshake is complete, and the connection has not closed. */
  boolean isOpen() {
    return mapping != null && channel != null && channel.isActive();
  }

  boolean isWritable() {
    return channel != null && channel.isWritable();
  }

  boolean accepts(RequestType entry) {
    return mapping != null && mapping.request(entry.number()) != CatalogueMapping.NONE;
  }

  /** Writes a request under its number in the next plan. The caller flushes. */
  void send(Forward request) {
    Channel to = Objects.requireNonNull(channel);
    ByteBuf out = to.alloc().ioBuffer();
    request.withRequest(Objects.requireNonNull(mapping).request(request.request())).write(out);
    var _ = to.write(out, to.voidPromise());
  }

  @Override
  public void flush() {
    if (channel != null) {
      channel.flush();
    }
  }

  void close() {
    if (channel != null) {
      var _ = channel.close();
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    channel = context.channel();
    context.pipeline().addFirst(new IdleStateHandler(SILENCE_SECONDS_MAX, 0, 0));
    if (!owner.isCurrent(this)) {
      close();
    } else if (!ConnectionGuard.usesTls(context.channel())) {
      greet(context);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == ConnectionGuard.Event.AUTHENTICATED) {
      greet(context);
    } else if (event instanceof IdleStateEvent) {
      failure = "it sent nothing for " + SILENCE_SECONDS_MAX + " s";
      close();
    }
  }

  private void greet(ChannelHandlerContext context) {
    ByteBuf out = context.alloc().ioBuffer();
    open.write(out);
    var _ = context.writeAndFlush(out);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Frame frame)
      throws MalformedFrameException {
    try {
      CatalogueMapping known = mapping;
      if (known != null && frame.type() == FrameType.FORWARD_RESULT) {
        answered(known, ForwardResult.read(frame));
      } else if (known == null && frame.type() == FrameType.OPENED) {
        mapping = new CatalogueMapping(owner.greeting(), Opened.read(frame));
        owner.opened();
      } else if (known == null && frame.type() == FrameType.REFUSE) {
        Refuse refusal = Refuse.read(frame);
        failure = "it refuses the connection: " + refusal.text();
        owner.refused(open, refusal);
        close();
      } else {
        throw new MalformedFrameException("a " + frame.type() + " frame from a successor");
      }
    } finally {
      frame.body().release();
    }
  }

  private void answered(CatalogueMapping known, ForwardResult result)
      throws MalformedFrameException {
    WireInput content = result.content();
    if (result.ticket() == 0) {
      return;
    }
    if (result.outcome() < 0) {
      String message = new String(content.array(), StandardCharsets.UTF_8);
      owner.cutover().answered(result.ticket(), Answer.Refused.of(-result.outcome(), message));
      return;
    }
    int own = known.reply(result.outcome());
    if (own == CatalogueMapping.NONE) {
      throw new MalformedFrameException(
          "reply " + result.outcome() + " answers no forwarded request");
    }
    ReplyType reply = owner.reply(own);
    reply.codec().check(new WireInput(content.array(), 0, content.left()));
    owner.cutover().answered(result.ticket(), new Answer.Replied(reply, content));
  }

  /** A flush can cause this event, so the queue is continued in a task of its own. */
  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      context.executor().execute(owner.cutover()::flush);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    owner.failed(this, failure);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    failure = Causes.describe(cause);
    var _ = context.close();
  }
}
