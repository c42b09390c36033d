package dev.dedalus.router;

import dev.dedalus.health.RateLimitedLog;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.tls.TlsFailures;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.channels.ClosedChannelException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Follows a connection's TLS handler. Reports its handshake, and closes it after an error. */
final class TlsOutcome extends ChannelInboundHandlerAdapter {
  private final SSLEngine engine;
  private final ClientCounters counters;
  private final RateLimitedLog log;
  private final Consumer<List<X509Certificate>> established;

  /**
   * Creates the handler of one connection.
   *
   * @param established receives the client's certificate chain, which may be empty
   */
  TlsOutcome(
      SSLEngine engine,
      ClientCounters counters,
      RateLimitedLog log,
      Consumer<List<X509Certificate>> established) {
    this.engine = engine;
    this.counters = counters;
    this.log = log;
    this.established = established;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
      ctx.fireUserEventTriggered(event);
    } else if (handshake.isSuccess()) {
      // End the HandshakePause now, or HTTP flow control would hold back the buffered requests.
      ctx.channel().config().setAutoRead(true);
      established.accept(clientChain());
    } else if (!(handshake.cause() instanceof ClosedChannelException)) {
      // A connection that merely closes, such as a load balancer's TCP check, is not a failure.
      counters.handshakeFailures.increment();
      log.log(
          "handshake",
          "the TLS handshake with the client at %s failed: %s"
              .formatted(ctx.channel().remoteAddress(), TlsFailures.describe(handshake.cause())));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof SSLException || cause.getCause() instanceof SSLException) {
      var _ = ctx.close();
    } else {
      ctx.fireExceptionCaught(cause);
    }
  }

  private List<X509Certificate> clientChain() {
    try {
      return Arrays.stream(engine.getSession().getPeerCertificates())
          .map(X509Certificate.class::cast)
          .toList();
    } catch (SSLPeerUnverifiedException none) {
      return List.of();
    }
  }
}
