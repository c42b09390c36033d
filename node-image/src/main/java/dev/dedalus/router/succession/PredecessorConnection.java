package dev.dedalus.router.succession;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.Opened;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Low;
import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.memory.BufferPool;
import dev.dedalus.router.memory.ClientOutput;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.Answer.Refused;
import dev.dedalus.router.request.RangeViolation;
import dev.dedalus.router.request.RequestSink;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.Requester;
import dev.dedalus.router.request.Submission;
import dev.dedalus.transport.forwarding.Forward;
import dev.dedalus.transport.forwarding.ForwardResult;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves the requests that a router of the previous plan forwards, like those of a client. */
public final class PredecessorConnection extends SimpleChannelInboundHandler<Frame> {
  /** The interval of the heartbeats, by which the predecessor notices that this host has failed. */
  private static final long HEARTBEAT_MILLIS = 500;

  /** The limit on unsent bytes, above which the connection is closed. */
  private static final int UNSENT_BYTES_MAX = 64 * 1024 * 1024;

  private final Opened greeting;
  private final List<RequestType> entries;
  private final RequestSink sink;
  private final FlushPass pass;
  private final BufferPool unread;
  private final FlushPass.Flushable flush = this::flush;
  private @Nullable Channel channel;

  /**
   * Creates the handler of an authenticated connection.
   *
   * @param greeting has this router's catalogue
   */
  public PredecessorConnection(
      Opened greeting,
      List<RequestType> entries,
      RequestSink sink,
      FlushPass pass,
      BufferPool unread) {
    this.unread = unread;
    this.greeting = greeting;
    this.entries = entries;
    this.sink = sink;
    this.pass = pass;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    Channel opened = context.channel();
    channel = opened;
    context.pipeline().addBefore(context.name(), null, new ClientOutput(opened, unread));
    opened
        .config()
        .setWriteBufferWaterMark(new WriteBufferWaterMark(UNSENT_BYTES_MAX / 2, UNSENT_BYTES_MAX));
    write(greeting::write);
    ForwardResult heartbeat = new ForwardResult(0, 0, new WireInput());
    Future<?> timer =
        context
            .executor()
            .scheduleWithFixedDelay(
                () -> write(heartbeat::write),
                HEARTBEAT_MILLIS,
                HEARTBEAT_MILLIS,
                TimeUnit.MILLISECONDS);
    var _ = opened.closeFuture().addListener(_ -> timer.cancel(false));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Frame frame)
      throws MalformedFrameException {
    try {
      if (frame.type() != FrameType.FORWARD) {
        throw new MalformedFrameException("a " + frame.type() + " frame after FORWARD_OPEN");
      }
      submit(Forward.read(frame));
    } finally {
      frame.body().release();
    }
  }

  private void submit(Forward request) throws MalformedFrameException {
    if (request.request() >= entries.size()) {
      throw new MalformedFrameException("request " + request.request() + " does not exist");
    }
    RequestType entry = entries.get(request.request());
    WireInput fields = request.fields();
    entry.rows().fields().check(new WireInput(fields.array(), 0, fields.left()));
    long ticket = request.ticket();
    Optional<RangeViolation> violation = RangeViolation.find(entry, fields);
    if (violation.isEmpty()) {
      Requester requester = (_, answer) -> answer(ticket, answer);
      sink.submit(
          request.session(),
          entry,
          new Submission(
              request.id(),
              Low.fromRouter(request.low(), entry.storesAnswer()),
              fields,
              request.timeoutMillis(),
              requester));
    } else if (request.again()) {
      String detail = "; an earlier attempt may have taken effect before the program changed";
      answer(
          ticket, new Refused(RefusalReason.FAILED, violation.get().refusal().detail() + detail));
    } else {
      answer(ticket, violation.get().refusal());
    }
  }

  private void answer(long ticket, Answer answer) {
    if (ticket == 0) {
      return;
    }
    ForwardResult result =
        switch (answer) {
          case Answer.Replied replied ->
              new ForwardResult(ticket, replied.reply().number(), replied.row());
          case Refused refused -> {
            byte[] text =
                refused.reason().message(refused.detail()).getBytes(StandardCharsets.UTF_8);
            yield new ForwardResult(
                ticket, -refused.reason().number(), new WireInput(text, 0, text.length));
          }
        };
    write(result::write);
  }

  private void write(Consumer<ByteBuf> frame) {
    Channel open = channel;
    if (open != null && open.isActive()) {
      ByteBuf out = open.alloc().buffer();
      frame.accept(out);
      var _ = open.write(out, open.voidPromise());
      pass.add(flush);
    }
  }

  private void flush() {
    if (channel != null && !channel.flush().isWritable()) {
      var _ = channel.close();
    }
  }

  /** The predecessor reports the broken connection, and reconnects. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }
}
