package dev.dedalus.transport.tls;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.TlsContexts;
import dev.dedalus.tls.TlsIdentity;
import dev.dedalus.tls.TrustBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** One version of the files in the peer TLS directory. */
record Credentials(PeerTlsMode mode, TlsIdentity identity, TrustBundle trust, SSLContext context) {
  /** The files that {@link #parse} takes, in order. */
  static List<Path> paths(Path directory) {
    return Stream.of("tls.crt", "tls.key", "ca.crt", "mode").map(directory::resolve).toList();
  }

  static Credentials parse(List<FileContent> files, InstantSource clock) throws IOException {
    TlsIdentity identity = TlsIdentity.parse(files.get(0), files.get(1));
    TrustBundle trust = TrustBundle.parse(files.get(2), clock);
    return of(parseMode(files.get(3)), identity, trust);
  }

  private static Credentials of(PeerTlsMode mode, TlsIdentity identity, TrustBundle trust) {
    return new Credentials(
        mode, identity, trust, TlsContexts.create(Optional.of(identity), Optional.of(trust)));
  }

  private static PeerTlsMode parseMode(FileContent file) throws IOException {
    if (!file.exists()) {
      return PeerTlsMode.REQUIRE;
    }
    return PeerTlsMode.of(file.text().strip())
        .orElseThrow(() -> new IOException(file + " must contain accept, speak or require"));
  }

  /** The parameters of every connection. The fastest cipher comes first. */
  static SSLParameters parameters() {
    SSLParameters parameters =
        new SSLParameters(
            new String[] {
              "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"
            },
            new String[] {"TLSv1.3"});
    parameters.setNeedClientAuth(true);
    parameters.setUseCipherSuitesOrder(true);
    return parameters;
  }

  /** Returns the same credentials, which check validity periods against another clock. */
  Credentials withClock(InstantSource clock) {
    return of(mode, identity, trust.withClock(clock));
  }

  /** Creates an engine. It names no host, so it neither stores nor resumes sessions. */
  SSLEngine engine(boolean client) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(client);
    engine.setSSLParameters(parameters());
    return engine;
  }

  /** The own certificate. */
  X509Certificate certificate() {
    return identity.certificate();
  }

  /** Checks that peers with the same CAs accept the own certificate now. */
  void verifyOwn() throws CertificateException {
    trust.verifyClient(identity.chain());
  }
}
