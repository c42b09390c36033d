package dev.dedalus.transport.deployment;

import dev.dedalus.admin.transfer.TransferSecret;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Keeps the other users of a host out of the peer ports of a local protocol. Each socket starts
 * with the protocol's secret, before TLS and before the first frame.
 */
public final class PeerSecret {
  private PeerSecret() {}

  /** Returns the first handler of an outgoing socket. */
  public static ChannelHandler present(TransferSecret secret) {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelActive(ChannelHandlerContext context) {
        var _ = context.writeAndFlush(Unpooled.wrappedBuffer(secret.line()));
        context.fireChannelActive();
        context.pipeline().remove(this);
      }
    };
  }

  /**
   * Returns the first handler of an accepted socket.
   *
   * @param refused runs before a socket without the secret is closed
   */
  public static ChannelHandler require(TransferSecret secret, Runnable refused) {
    int length = secret.line().length;
    return new ByteToMessageDecoder() {
      @Override
      protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < length) {
          return;
        }
        byte[] line = new byte[length];
        in.readBytes(line);
        if (secret.matches(line)) {
          context.pipeline().remove(this);
        } else {
          in.skipBytes(in.readableBytes());
          refused.run();
          var _ = context.close();
        }
      }
    };
  }
}
