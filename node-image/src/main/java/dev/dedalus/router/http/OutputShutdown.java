package dev.dedalus.router.http;

import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;

/** Ends the output of a client connection, and leaves its input open. */
public final class OutputShutdown {
  private OutputShutdown() {}

  /** Ends the output. Under TLS, a close_notify alert comes first, or clients report truncation. */
  public static void of(SocketChannel channel) {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null) {
      var _ = channel.shutdownOutput();
    } else {
      tls.closeOutbound()
          .addListener(_ -> {
            var _ = channel.shutdownOutput();
          });
    }
  }
}
