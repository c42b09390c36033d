package dev.dedalus.transport.tls;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.admin.plan.PeerIdentity;
import dev.dedalus.health.Log;
import dev.dedalus.health.Metric;
import dev.dedalus.health.RateLimitedLog;
import dev.dedalus.placement.Placement;
import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.Reloader;
import dev.dedalus.tls.TlsFailures;
import dev.dedalus.tls.TlsIdentity;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

/**
 * The mode, certificate and trusted CAs of a process's peer port, which follow the files in a
 * directory. Thread-safe.
 */
public final class PeerTls implements AutoCloseable {
  private static final String[] PORT_LABEL = {"port", "peer"};

  private final PeerNames names;
  private final String self;
  private final InstantSource clock;
  private final RateLimitedLog log;
  private final Reloader<Credentials> reloader;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final AtomicInteger plaintextConnections = new AtomicInteger();

  /**
   * Loads the files, and does not poll them yet.
   *
   * @param self the physical name of this process
   * @throws IOException if a file is missing or invalid, or peers would reject the certificate for
   *     another reason than its validity period
   */
  public PeerTls(Path directory, PeerNames names, String self, InstantSource clock, Log log)
      throws IOException {
    this.names = names;
    this.self = self;
    this.clock = clock;
    this.log = new RateLimitedLog(log::warn, System::nanoTime);
    this.reloader = Reloader.load(Credentials.paths(directory), this::parse);
  }

  /**
   * Loads and polls the directory that the environment names, or returns empty if it names none.
   *
   * @throws IOException if the variables or the files are invalid
   */
  public static Optional<PeerTls> start(
      Map<String, String> environment, Placement placement, String self, Log log)
      throws IOException {
    String directory = environment.get(PeerIdentity.DIRECTORY_VARIABLE);
    String domain = environment.get(PeerIdentity.DOMAIN_VARIABLE);
    if (directory == null && domain == null) {
      return Optional.empty();
    }
    if (directory == null || directory.isBlank() || domain == null || domain.isBlank()) {
      throw new IOException(
          "peer TLS needs both %s and %s; set both or neither"
              .formatted(PeerIdentity.DIRECTORY_VARIABLE, PeerIdentity.DOMAIN_VARIABLE));
    }
    PeerNames names = new PeerNames(placement, domain);
    PeerTls tls = new PeerTls(Path.of(directory), names, self, InstantSource.system(), log);
    tls.reloader.start("peer TLS files", log::info, log::warn, tls::polled);
    return Optional.of(tls);
  }

  /** A process may start with an expired certificate, so that a renewal needs no restart. */
  private Credentials parse(List<FileContent> files, Optional<Credentials> previous)
      throws IOException {
    Credentials next = Credentials.parse(files, clock);
    try {
      names.verify(next.certificate(), self);
      TrialHandshake.run(next.withClock(InstantSource.fixed(timeOfValidity(next.certificate()))));
      if (previous.filter(old -> problemOf(old).isEmpty()).isPresent()) {
        next.verifyOwn();
      }
      return next;
    } catch (CertificateException | SSLException unusable) {
      throw new IOException(
          "peers would reject " + files.getFirst() + ": " + TlsFailures.describe(unusable),
          unusable);
    }
  }

  /** The time in a certificate's validity period that is closest to now. */
  private Instant timeOfValidity(X509Certificate certificate) {
    Instant now = clock.instant();
    Instant start = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (now.isBefore(start)) {
      return start;
    }
    return now.isAfter(end) ? end : now;
  }

  private static Optional<String> problemOf(Credentials credentials) {
    try {
      credentials.verifyOwn();
      return Optional.empty();
    } catch (CertificateException invalid) {
      return Optional.of(TlsFailures.describe(invalid));
    }
  }

  /** Polls the files once, as the thread of {@link #start} does every second. */
  public void poll() {
    reloader.poll();
    polled();
  }

  private void polled() {
    Credentials current = current();
    Instant now = clock.instant();
    if (now.isAfter(expiry(current.identity().chain()))
        || now.isBefore(current.certificate().getNotBefore().toInstant())) {
      problemOf(current)
          .ifPresent(problem ->
              log.log("own", "peers reject this process until tls.crt is replaced: " + problem));
    }
    listeners.forEach(Runnable::run);
  }

  /** The status for {@code /tls}. */
  public TlsStatus.Peers status() {
    Credentials current = current();
    return new TlsStatus.Peers(
        current.mode(),
        TlsStatus.Certificate.of(current.certificate()),
        current.trust().authorities().stream().map(TlsStatus.Certificate::of).toList(),
        plaintextConnections.get(),
        reloader.error());
  }

  /** The present certificate and key. */
  public TlsIdentity identity() {
    return current().identity();
  }

  /** The status of a node, which has no client port. */
  public static TlsStatus nodeStatus(Optional<PeerTls> tls) {
    return new TlsStatus(tls.map(PeerTls::status), Optional.empty());
  }

  /** Registers the metrics of the credentials. */
  public void register(MeterRegistry registry) {
    Metric.TLS_CERTIFICATE_EXPIRY.gauge(
        registry, () -> expiry(current().identity().chain()).getEpochSecond(), PORT_LABEL);
    Metric.TLS_RELOAD_FAILURES.count(registry, () -> reloader.failures(), PORT_LABEL);
  }

  /**
   * Authenticates the peer on a connected blocking socket, unless the mode connects in plaintext.
   *
   * @return the socket to use, which closes the given one
   * @throws IOException if the handshake fails, or the certificate is not the peer's
   */
  public Socket secure(Socket connected, String peer) throws IOException {
    Credentials current = current();
    if (current.mode() == PeerTlsMode.ACCEPT) {
      return connected;
    }
    SSLSocket socket =
        (SSLSocket)
            current
                .context()
                .getSocketFactory()
                .createSocket(connected, peer, connected.getPort(), true);
    socket.setSSLParameters(Credentials.parameters());
    try {
      socket.startHandshake();
    } catch (SSLException failed) {
      throw new IOException("the TLS handshake failed: " + TlsFailures.describe(failed), failed);
    }
    verify(socket, peer);
    return socket;
  }

  /**
   * Checks that the present credentials still allow a socket that {@link #secure} returned.
   *
   * @throws IOException if they do not
   */
  public void verify(Socket socket, String peer) throws IOException {
    if (socket instanceof SSLSocket secured) {
      try {
        List<X509Certificate> chain = chainOf(secured.getSession());
        current().trust().verifyServer(chain);
        names.verify(chain.getFirst(), peer);
      } catch (CertificateException rejected) {
        throw new IOException(TlsFailures.describe(rejected), rejected);
      }
    } else if (current().mode() == PeerTlsMode.REQUIRE) {
      throw new IOException("plaintext connections are no longer allowed");
    }
  }

  static List<X509Certificate> chainOf(SSLSession session) throws SSLPeerUnverifiedException {
    return Arrays.stream(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
  }

  /** When the first certificate of a chain expires. */
  static Instant expiry(List<X509Certificate> chain) {
    return chain.stream()
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Instant::compareTo)
        .orElseThrow();
  }

  Credentials current() {
    return reloader.current();
  }

  PeerNames names() {
    return names;
  }

  Instant now() {
    return clock.instant();
  }

  /** Logs at a limited rate. */
  void log(String message) {
    log.log(message, TlsFailures.printable(message));
  }

  /** The actions that run after every poll, on the polling thread. */
  List<Runnable> listeners() {
    return listeners;
  }

  AtomicInteger plaintextConnections() {
    return plaintextConnections;
  }

  /** Stops polling. */
  @Override
  public void close() {
    reloader.close();
  }
}
