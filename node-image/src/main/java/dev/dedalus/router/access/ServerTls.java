package dev.dedalus.router.access;

import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.TlsContexts;
import dev.dedalus.tls.TlsIdentity;
import dev.dedalus.tls.TrustBundle;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * One version of the client port's TLS files, ready for use.
 *
 * @param authorities the CAs of client certificates; if empty, clients are not asked for one
 */
record ServerTls(TlsIdentity identity, Optional<TrustBundle> authorities, SSLContext context) {
  /** Parses the certificate, the key and, if there is a third file that exists, the CAs. */
  static ServerTls parse(List<FileContent> files, InstantSource clock) throws IOException {
    TlsIdentity identity = TlsIdentity.parse(files.get(0), files.get(1));
    Optional<TrustBundle> authorities =
        files.size() > 2 && files.get(2).exists()
            ? Optional.of(TrustBundle.parse(files.get(2), clock))
            : Optional.empty();
    return new ServerTls(
        identity, authorities, TlsContexts.create(Optional.of(identity), authorities));
  }

  /**
   * Creates the engine of a connection. A client certificate is optional, as a token may follow.
   */
  SSLEngine engine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    // TLS 1.2 would let a client renegotiate, which escapes the limits on handshakes.
    engine.setEnabledProtocols(new String[] {"TLSv1.3"});
    engine.setWantClientAuth(authorities.isPresent());
    return engine;
  }
}
