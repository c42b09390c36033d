package dev.dedalus.transport.relay;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Copies the bytes of one connection to another. It reads only while the other socket has taken
 * everything, so it holds at most one read of 64 KiB.
 */
final class Splice extends ChannelInboundHandlerAdapter {
  private final Channel to;

  private Splice(Channel to) {
    this.to = to;
  }

  /** Joins two connections of one event loop, until either closes. */
  static void join(Channel one, Channel other) {
    copy(one, other);
    copy(other, one);
  }

  private static void copy(Channel from, Channel to) {
    from.pipeline().addLast(new Splice(to));
    var _ =
        from.closeFuture()
            .addListener(_ -> {
              var _ = to.close();
            });
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    ChannelFuture written =
        to.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    if (!written.isDone()) {
      context.channel().config().setAutoRead(false);
      var _ = written.addListener(_ -> context.channel().config().setAutoRead(true));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }
}
