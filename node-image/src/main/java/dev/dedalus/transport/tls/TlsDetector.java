package dev.dedalus.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Optional;

/**
 * Tells TLS from plaintext by the first byte of an incoming connection, and then leaves the
 * pipeline. A frame starts with {@code 0x44}, and a TLS handshake with {@code 0x16}.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {
  private static final byte TLS_HANDSHAKE = 0x16;

  private final ConnectionGuard guard;

  TlsDetector(ConnectionGuard guard) {
    this.guard = guard;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (!bytes.isReadable() || !context.channel().isActive()) {
      bytes.release();
      return;
    }
    if (bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE) {
      context
          .pipeline()
          .addAfter(context.name(), null, new HandshakeObserver(guard, Optional.empty()))
          .addAfter(context.name(), null, guard.serverHandler());
    } else if (!guard.admitPlaintext(context.channel())) {
      bytes.release();
      var _ = context.close();
      return;
    }
    context.pipeline().remove(this);
    context.fireChannelRead(bytes);
  }
}
