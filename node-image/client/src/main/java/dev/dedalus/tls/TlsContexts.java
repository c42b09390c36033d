package dev.dedalus.tls;

import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Creates contexts of the JDK's TLS provider. */
public final class TlsContexts {
  private TlsContexts() {}

  /** Returns a key manager that presents an identity, for a context with other rules of trust. */
  public static KeyManager keyManager(TlsIdentity identity) {
    return new IdentityKeyManager(identity);
  }

  /**
   * Creates a context for clients and servers. It checks host names only if an engine or socket
   * asks for endpoint identification. It shares no resumable sessions with other contexts.
   *
   * @param identity what to present, or empty for a client without a certificate
   * @param trust the CAs to accept, or empty for the JDK's default CAs; a server without a bundle
   *     must therefore not ask for client certificates
   */
  public static SSLContext create(Optional<TlsIdentity> identity, Optional<TrustBundle> trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          identity.stream().map(IdentityKeyManager::new).toArray(KeyManager[]::new),
          trust.map(bundle -> new TrustManager[] {new BundleTrustManager(bundle)}).orElse(null),
          null);
      return context;
    } catch (GeneralSecurityException unavailable) {
      throw new IllegalStateException("this Java runtime has no TLS provider", unavailable);
    }
  }
}
