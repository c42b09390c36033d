package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.MalformedFrameException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A connection between two processes, which dispatches incoming frames. A malformed frame closes
 * the connection. Every such frame is counted, but only the first from each peer is logged.
 */
abstract sealed class PeerConnection extends SimpleChannelInboundHandler<Frame>
    permits IncomingConnection, OutgoingConnection {
  private final PeerNetwork network;

  PeerConnection(PeerNetwork network) {
    super(Frame.class, false);
    this.network = network;
  }

  /** Handles a frame; does not release it. */
  abstract void frame(Channel channel, Frame frame) throws MalformedFrameException;

  /** Called when the connection is established. */
  abstract void opened(Channel channel);

  /** Called when the connection has closed. */
  abstract void closed(Channel channel);

  /** Whether the other side has sent its handshake frame. */
  abstract boolean isGreeted();

  /** The peer's name, or its address if the name is not known yet. */
  abstract String peerName(Channel channel);

  @Override
  public final void channelActive(ChannelHandlerContext context) {
    Channel channel = context.channel();
    Runnable closeUnlessGreeted =
        () -> {
          if (!isGreeted()) {
            var _ = channel.close();
          }
        };
    Future<?> timeout =
        channel
            .eventLoop()
            .schedule(
                closeUnlessGreeted, NetworkSettings.GREETING_MILLIS_MAX, TimeUnit.MILLISECONDS);
    // Otherwise the timers of a flood of short connections would fill the heap.
    var _ = channel.closeFuture().addListener(_ -> timeout.cancel(false));
    opened(channel);
  }

  @Override
  protected final void channelRead0(ChannelHandlerContext context, Frame frame) {
    try {
      if (context.channel().isActive()) {
        frame(context.channel(), frame);
      }
    } catch (MalformedFrameException malformed) {
      reject(context.channel(), malformed);
    } finally {
      frame.body().release();
    }
  }

  @Override
  public final void channelInactive(ChannelHandlerContext context) {
    closed(context.channel());
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Throwable inner = cause instanceof DecoderException ? cause.getCause() : cause;
    if (inner instanceof MalformedFrameException malformed) {
      reject(context.channel(), malformed);
      return;
    }
    if (!(cause instanceof IOException)) {
      network.log().warn("connection with " + peerName(context.channel()) + " closed: " + cause);
    }
    var _ = context.channel().close();
  }

  private void reject(Channel channel, MalformedFrameException malformed) {
    network.counters().framesRejected.increment();
    String peer = peerName(channel);
    network
        .warnings()
        .warn("malformed " + peer, "malformed frame from " + peer + ": " + malformed.getMessage());
    var _ = channel.close();
  }
}
