package dev.dedalus.transport.tls;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.health.Metric;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.tls.TlsFailures;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link PeerTls} to the connections of one network. Used by the network's thread.
 *
 * <p>The guard closes a connection as soon as the mode or the trusted CAs no longer allow it, or
 * the peer's certificate expires. That loses no message, because the sender reconnects and
 * retransmits.
 */
public final class ConnectionGuard implements AutoCloseable {
  /** The maximum number of incoming handshakes. A further connection evicts the oldest. */
  public static final int HANDSHAKES_MAX = 256;

  /**
   * Unsent plaintext shares the outbox's buffers, but ciphertext is a copy that no memory budget
   * covers. A TLS connection therefore takes little more than one batch ahead of the socket.
   */
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(64 * 1024, 256 * 1024);

  private static final int THREAD_IDLE_SECONDS = 10;

  /** The user event that tells a pipeline that the handshake and its checks have succeeded. */
  public enum Event {
    AUTHENTICATED
  }

  /** An established connection. The chain is the peer's, and is empty for plaintext. */
  private record Connection(boolean outgoing, String peer, List<X509Certificate> chain) {}

  private final PeerTls tls;
  private final EventLoop loop;
  private final Runnable listener = this::planReview;
  private final SingleWriterCounter handshakeFailures = new SingleWriterCounter();
  private final Map<Channel, Connection> established = new LinkedHashMap<>();
  private final SequencedSet<Channel> handshaking = new LinkedHashSet<>();

  // Handshakes compute on other threads, so that they do not delay steps. Incoming handshakes have
  // their own thread, so that a flood of them does not delay outgoing ones.
  private final ExecutorService incomingTasks = handshakeThread("tls-incoming");
  private final ExecutorService outgoingTasks = handshakeThread("tls-outgoing");

  private @Nullable Credentials reviewed;

  /** Creates a guard, and registers the TLS metrics of the peer port. */
  public ConnectionGuard(PeerTls tls, EventLoop loop, MeterRegistry registry) {
    this.tls = tls;
    this.loop = loop;
    tls.register(registry);
    Metric.TLS_HANDSHAKE_FAILURES.count(registry, handshakeFailures, "port", "peer");
    tls.listeners().add(listener);
  }

  /** A handshake whose task finds the queue full fails. */
  private static ExecutorService handshakeThread(String name) {
    return new ThreadPoolExecutor(
        0,
        1,
        THREAD_IDLE_SECONDS,
        TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(HANDSHAKES_MAX),
        Thread.ofPlatform().name(name).daemon().factory());
  }

  /** Adds the handlers that precede the frame decoder of an accepted connection. */
  public void accept(Channel channel) {
    if (handshaking.size() >= HANDSHAKES_MAX) {
      Channel oldest = handshaking.removeFirst();
      handshakeFailures.increment();
      tls.log("too many TLS handshakes are in progress; closing the oldest");
      var _ = oldest.close();
    }
    handshaking.add(channel);
    var _ = channel.closeFuture().addListener(_ -> handshaking.remove(channel));
    channel.pipeline().addLast(new TlsDetector(this));
  }

  /** Adds the handlers that precede the frame decoder of a connection to a peer. */
  public void connect(Channel channel, String peer) {
    Credentials current = tls.current();
    if (current.mode() == PeerTlsMode.ACCEPT) {
      establish(channel, new Connection(true, peer, List.of()));
    } else {
      channel.config().setWriteBufferWaterMark(WATER_MARK);
      channel
          .pipeline()
          .addLast(
              new PeerSslHandler(current.engine(true), outgoingTasks),
              new HandshakeObserver(this, Optional.of(peer)));
    }
  }

  /** Whether a connection uses TLS, and has to wait for {@link Event#AUTHENTICATED}. */
  public static boolean usesTls(Channel channel) {
    return channel.pipeline().get(PeerSslHandler.class) != null;
  }

  /** Whether the other side of an incoming connection may use a physical name. Logs why not. */
  public boolean authorizes(Channel channel, String claimed) {
    Connection connection = established.get(channel);
    if (connection == null) {
      return false;
    }
    try {
      if (!connection.chain().isEmpty()) {
        tls.names().verify(connection.chain().getFirst(), claimed);
      }
      return true;
    } catch (CertificateException mismatch) {
      tls.log("connection from " + connection.peer() + " refused: " + mismatch.getMessage());
      return false;
    }
  }

  PeerSslHandler serverHandler() {
    return new PeerSslHandler(tls.current().engine(false), incomingTasks);
  }

  /** Admits an incoming plaintext connection, and returns false if the mode forbids it. */
  boolean admitPlaintext(Channel channel) {
    if (tls.current().mode() == PeerTlsMode.REQUIRE) {
      failed(address(channel), "the other side does not speak TLS, and the mode is require");
      return false;
    }
    establish(channel, new Connection(false, address(channel), List.of()));
    return true;
  }

  /**
   * Admits a connection after its handshake. The chain is validated again, because the CAs may have
   * changed meanwhile, and because a resumed session skips the validation.
   *
   * @param dialled the peer that this process has connected to, or empty if it has accepted
   */
  void admit(Channel channel, SSLSession session, Optional<String> dialled)
      throws CertificateException, SSLPeerUnverifiedException {
    Connection connection =
        new Connection(
            dialled.isPresent(), dialled.orElse(address(channel)), PeerTls.chainOf(session));
    verify(connection, tls.current());
    if (dialled.isPresent()) {
      tls.names().verify(connection.chain().getFirst(), dialled.get());
    }
    establish(channel, connection);
  }

  private void establish(Channel channel, Connection connection) {
    int plaintext = connection.chain().isEmpty() ? 1 : 0;
    handshaking.remove(channel);
    established.put(channel, connection);
    tls.plaintextConnections().addAndGet(plaintext);
    var _ = channel.closeFuture().addListener(_ -> forget(channel));
  }

  /** Withdraws the admission of a connection that has closed, or has become part of a tunnel. */
  public void forget(Channel channel) {
    Connection connection = established.remove(channel);
    if (connection != null && connection.chain().isEmpty()) {
      tls.plaintextConnections().decrementAndGet();
    }
  }

  /** Counts and logs a connection that TLS has failed or rejected. */
  void failed(String peer, String cause) {
    handshakeFailures.increment();
    tls.log("TLS with " + peer + " failed: " + cause);
  }

  /** The remote IP address. It is never looked up in the DNS. */
  static String address(Channel channel) {
    return channel.remoteAddress() instanceof InetSocketAddress remote
        ? remote.getAddress().getHostAddress()
        : "an unknown address";
  }

  private void planReview() {
    try {
      loop.execute(this::review);
    } catch (RejectedExecutionException _) {
      // The network has stopped, and has closed its connections.
    }
  }

  /** Closes the connections that are no longer allowed. Validates chains only after a change. */
  @SuppressWarnings("ReferenceEquality") // every reload creates new credentials
  private void review() {
    Credentials current = tls.current();
    boolean changed = current != reviewed;
    reviewed = current;
    List<Channel> forbidden = new ArrayList<>();
    established.forEach((channel, connection) -> {
      if (!fitsMode(connection, current.mode()) || !isTrusted(connection, current, changed)) {
        forbidden.add(channel);
      }
    });
    for (Channel channel : forbidden) {
      var _ = channel.close();
    }
  }

  private static boolean fitsMode(Connection connection, PeerTlsMode mode) {
    boolean plaintext = connection.chain().isEmpty();
    return connection.outgoing()
        ? plaintext == (mode == PeerTlsMode.ACCEPT)
        : !plaintext || mode != PeerTlsMode.REQUIRE;
  }

  private boolean isTrusted(Connection connection, Credentials current, boolean changed) {
    List<X509Certificate> chain = connection.chain();
    try {
      if (!chain.isEmpty() && (changed || tls.now().isAfter(PeerTls.expiry(chain)))) {
        verify(connection, current);
      }
      return true;
    } catch (CertificateException rejected) {
      tls.log(
          "closing the connection with "
              + connection.peer()
              + ": "
              + TlsFailures.describe(rejected));
      return false;
    }
  }

  private static void verify(Connection connection, Credentials credentials)
      throws CertificateException {
    if (connection.outgoing()) {
      credentials.trust().verifyServer(connection.chain());
    } else {
      credentials.trust().verifyClient(connection.chain());
    }
  }

  /** Stops following the credentials. May be called from any thread. */
  @Override
  public void close() {
    tls.listeners().remove(listener);
    incomingTasks.shutdown();
    outgoingTasks.shutdown();
  }
}
