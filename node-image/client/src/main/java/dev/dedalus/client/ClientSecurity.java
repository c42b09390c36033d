package dev.dedalus.client;

import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.TlsContexts;
import dev.dedalus.tls.TlsIdentity;
import dev.dedalus.tls.TrustBundle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * A client's TLS settings and credentials (docs/operate/authentication.md). Immutable. All files
 * are in the PEM format, and are read again for each new connection.
 */
public final class ClientSecurity {
  /** Plaintext without credentials. */
  public static final ClientSecurity NONE = new ClientSecurity(false, null, null, null, null);

  private record KeyFiles(Path certificate, Path key) {}

  private final boolean tls;
  private final @Nullable Path authorities;
  private final @Nullable KeyFiles identity;
  private final @Nullable String serverName;
  private final @Nullable TokenSource tokens;

  private ClientSecurity(
      boolean tls,
      @Nullable Path authorities,
      @Nullable KeyFiles identity,
      @Nullable String serverName,
      @Nullable TokenSource tokens) {
    this.tls = tls;
    this.authorities = authorities;
    this.identity = identity;
    this.serverName = serverName;
    this.tokens = tokens;
  }

  /** Returns the settings for TLS with a router whose CA is among the JDK's default CAs. */
  public static ClientSecurity tls() {
    return new ClientSecurity(true, null, null, null, null);
  }

  /** Returns the settings for TLS with a router whose CA is in a file. */
  public static ClientSecurity tls(Path authorities) {
    return new ClientSecurity(true, authorities, null, null, null);
  }

  /** Returns a copy that uses TLS and presents a client certificate. */
  public ClientSecurity withCertificate(Path certificate, Path key) {
    return new ClientSecurity(
        true, authorities, new KeyFiles(certificate, key), serverName, tokens);
  }

  /**
   * Returns a copy that uses TLS and expects this name in the router's certificate, instead of the
   * host of the router's address.
   */
  public ClientSecurity withServerName(String name) {
    return new ClientSecurity(true, authorities, identity, name, tokens);
  }

  /** Returns a copy that presents the token in a file, and follows the file's changes. */
  public ClientSecurity withTokenFile(Path file) {
    return withTokens(TokenSource.ofFile(file));
  }

  /** Returns a copy that presents the tokens of a source. */
  public ClientSecurity withTokens(TokenSource source) {
    return new ClientSecurity(tls, authorities, identity, serverName, source);
  }

  /** Returns the source of the tokens, if there is one. */
  public Optional<TokenSource> tokens() {
    return Optional.ofNullable(tokens);
  }

  /** Creates the TLS engine of a connection; empty for plaintext. */
  public Optional<SSLEngine> engine(SocketAddress router) throws IOException {
    if (!tls) {
      return Optional.empty();
    }
    if (!(router instanceof InetSocketAddress address)) {
      throw new IOException("TLS needs a host and a port, not " + router);
    }
    Optional<TlsIdentity> own =
        identity == null
            ? Optional.empty()
            : Optional.of(
                TlsIdentity.parse(
                    FileContent.read(identity.certificate()), FileContent.read(identity.key())));
    Optional<TrustBundle> trusted =
        authorities == null
            ? Optional.empty()
            : Optional.of(TrustBundle.parse(FileContent.read(authorities), InstantSource.system()));
    SSLEngine engine =
        TlsContexts.create(own, trusted)
            .createSSLEngine(
                serverName == null ? address.getHostString() : serverName, address.getPort());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return Optional.of(engine);
  }
}
