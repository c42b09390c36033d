package dev.dedalus.transport.tls;

import dev.dedalus.tls.TlsFailures;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Follows the {@link PeerSslHandler} in a pipeline. It lets data pass only after the guard has
 * admitted the connection, and reports the first TLS error.
 */
final class HandshakeObserver extends ChannelInboundHandlerAdapter {
  private final ConnectionGuard guard;
  private final Optional<String> dialled;
  private String peer = "";
  private boolean connected;
  private boolean admitted;
  private boolean failed;

  /**
   * Creates the observer of one connection.
   *
   * @param dialled the peer that this process has connected to, or empty if it has accepted
   */
  HandshakeObserver(ConnectionGuard guard, Optional<String> dialled) {
    this.guard = guard;
    this.dialled = dialled;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    peer = dialled.orElseGet(() -> ConnectionGuard.address(context.channel()));
    connected = context.channel().isActive();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    connected = true;
    context.fireChannelActive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
      context.fireUserEventTriggered(event);
    } else if (!handshake.isSuccess()) {
      // The TLS handler closes the connection itself, after it has sent its alert.
      report(handshake.cause());
    } else if (!admitted && context.channel().isActive()) {
      admit(context);
    }
  }

  private void admit(ChannelHandlerContext context) {
    SSLSession session = context.pipeline().get(PeerSslHandler.class).engine().getSession();
    try {
      guard.admit(context.channel(), session, dialled);
      admitted = true;
      context.fireUserEventTriggered(ConnectionGuard.Event.AUTHENTICATED);
    } catch (CertificateException | SSLPeerUnverifiedException rejected) {
      report(rejected);
      var _ = context.close();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (admitted) {
      context.fireChannelRead(message);
    } else {
      // Dropping bytes would corrupt the stream, so the connection must not continue.
      ReferenceCountUtil.release(message);
      var _ = context.close();
    }
  }

  /** In TLS 1.3, a client learns only after its handshake that the server has rejected it. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof SSLException || !(cause instanceof IOException)) {
      report(cause);
    }
    var _ = context.close();
  }

  /** A connection that was never established is a matter for the sender's retries, not for TLS. */
  private void report(Throwable cause) {
    if (connected && !failed) {
      failed = true;
      guard.failed(peer, TlsFailures.describe(cause));
    }
  }
}
