package dev.dedalus.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Netty's TLS handler, with a bounded handshake and an immediate close. */
final class PeerSslHandler extends SslHandler {
  /** Shorter than the timeout for HELLO, so that the log names the handshake as the cause. */
  private static final int HANDSHAKE_MILLIS_MAX = 8_000;

  /** Netty buffers without a limit while a handshake task waits for its thread. */
  private static final int HANDSHAKE_BYTES_MAX = 64 * 1024;

  private long handshakeBytes;

  PeerSslHandler(SSLEngine engine, Executor handshakeTasks) {
    super(engine, handshakeTasks);
    setHandshakeTimeoutMillis(HANDSHAKE_MILLIS_MAX);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (!handshakeFuture().isSuccess()) {
      ByteBuf bytes = (ByteBuf) message;
      handshakeBytes += bytes.readableBytes();
      if (handshakeBytes > HANDSHAKE_BYTES_MAX) {
        bytes.release();
        context.fireExceptionCaught(
            new SSLException("the handshake is larger than " + HANDSHAKE_BYTES_MAX + " bytes"));
        return;
      }
    }
    super.channelRead(context, message);
  }

  /**
   * Closes without close_notify. Netty would wait until the peer has read that alert, and deliver
   * frames meanwhile. Frames and acknowledgements already reveal a truncated stream.
   */
  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    var _ = context.close(promise);
  }
}
