package dev.dedalus.router;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.util.concurrent.Executor;

/**
 * Stops reading from a connection while another thread computes a step of its TLS handshake. The
 * TLS handler would otherwise buffer input without a limit, and would discard a buffered request if
 * the client ended its output meanwhile. This handler belongs below the TLS handler.
 */
final class HandshakePause extends ChannelOutboundHandlerAdapter implements Executor {
  private final Channel channel;
  private final Executor handshakes;
  private int running;

  HandshakePause(Channel channel, Executor handshakes) {
    this.channel = channel;
    this.handshakes = handshakes;
  }

  @Override
  public void execute(Runnable computation) {
    running++;
    channel.config().setAutoRead(false);
    handshakes.execute(() -> {
      try {
        computation.run();
      } finally {
        // This runs after the continuation that the computation has submitted to the same loop.
        channel.eventLoop().execute(this::finished);
      }
    });
  }

  /** Drops the TLS handler's own requests for more input. */
  @Override
  public void read(ChannelHandlerContext ctx) {
    if (running == 0) {
      ctx.read();
    }
  }

  private void finished() {
    if (--running > 0) {
      return;
    }
    if (channel.config().isAutoRead()) {
      // Another handler has resumed reading meanwhile, and its request for input was dropped.
      channel.read();
    } else {
      channel.config().setAutoRead(true);
    }
  }
}
