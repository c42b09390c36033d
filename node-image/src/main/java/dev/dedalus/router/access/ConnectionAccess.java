package dev.dedalus.router.access;

import dev.dedalus.router.access.Rejection.Cause;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of one client connection. Every check uses the current time, rules, keys and CAs,
 * but a signature is verified again only after the keys or the CAs have changed.
 */
public final class ConnectionAccess {
  private final AccessControl control;
  private final @Nullable SocketAddress client;
  private final Runnable authenticated;
  private List<X509Certificate> chain = List.of();

  /** The token of a binary connection. It takes precedence over the certificate. */
  private @Nullable String token;

  /** A replacement token that was not accepted, perhaps because its key is not yet known here. */
  private @Nullable String spare;

  /** The verdict on the token or the certificate; null if it must be computed. */
  private @Nullable Verdict verified;

  private int generation;

  /** The binding's token of an earlier HTTP request, so that the next one needs no hash. */
  private @Nullable String bindingToken;

  private int bindingGeneration;

  /** Whether the port has TLS, and the client does not use it. */
  private boolean isPlaintext;

  /**
   * Starts without credentials.
   *
   * @param client the client's address, for the log
   * @param authenticated is called by {@link #accept}
   */
  public ConnectionAccess(
      AccessControl control, @Nullable SocketAddress client, Runnable authenticated) {
    this.control = control;
    this.client = client;
    this.authenticated = authenticated;
  }

  /** Records the certificates that the client presented in the TLS handshake. */
  public void presentCertificate(List<X509Certificate> certificates) {
    chain = List.copyOf(certificates);
    verified = null;
  }

  /** Records that the client has not started the TLS that the port offers. */
  public void declineTls() {
    isPlaintext = true;
  }

  /** Returns whether the router admits clients without credentials. */
  public boolean isAnonymous() {
    return control.isAnonymous();
  }

  /** Records the first token of a binary connection. */
  public void presentToken(String first) {
    token = first;
    verified = null;
  }

  /**
   * Replaces the token of a binary connection. If the new token is not accepted, the previous
   * credentials stay in use, and the new token is tried again when the keys change.
   *
   * @return the verdict on the new token
   */
  public Verdict replaceToken(String replacement) {
    var _ = control.refresh();
    Verdict verdict = control.verifyToken(replacement);
    if (verdict instanceof Caller caller && !control.hasExpired(caller)) {
      token = replacement;
      verified = caller;
      spare = null;
    } else {
      spare = replacement;
    }
    return admit(verdict);
  }

  /** Returns the caller that the connection's own credentials identify at present. */
  public Verdict caller() {
    int latest = control.refresh();
    if (verified == null || generation != latest) {
      generation = latest;
      verified = verify();
    }
    return admit(verified);
  }

  /** Returns the caller that the token of one HTTP request identifies. */
  public Verdict callerOf(String bearerToken) {
    int latest = control.refresh();
    if (bindingGeneration == latest && bearerToken.equals(bindingToken)) {
      return admit(Caller.BINDING);
    }
    Verdict verdict = control.verifyToken(bearerToken);
    if (verdict.equals(Caller.BINDING)) {
      bindingToken = bearerToken;
      bindingGeneration = latest;
    }
    return admit(verdict);
  }

  /** Returns the verdict on a request that has arrived, and counts it if it is insecure. */
  public Verdict authorize(Caller caller, String request) {
    Verdict verdict = verdictOn(caller, request);
    if (verdict instanceof Caller && (isPlaintext || caller.equals(Caller.ANONYMOUS))) {
      control.insecureRequests().increment();
    }
    return verdict;
  }

  /** Returns the caller again if it may send a request now, and otherwise the rejection. */
  public Verdict verdictOn(Caller caller, String request) {
    var _ = control.refresh();
    Verdict admitted = admit(caller);
    return admitted instanceof Rejection || control.allows(caller, request)
        ? admitted
        : new Rejection(
            Cause.FORBIDDEN, "no access rule allows " + caller.name() + " to send " + request);
  }

  /** Exempts the connection from the limits on unauthenticated connections. */
  public void accept() {
    authenticated.run();
  }

  /** Counts and logs a rejection. */
  public void record(Rejection rejection) {
    control.record(rejection, client);
  }

  private Verdict admit(Verdict verdict) {
    Rejection rejection = isPlaintext ? control.plaintextRejection() : null;
    return rejection != null ? rejection : control.admit(verdict);
  }

  private Verdict verify() {
    if (spare != null
        && control.verifyToken(spare) instanceof Caller caller
        && !control.hasExpired(caller)) {
      token = spare;
      spare = null;
      return caller;
    }
    return token != null ? control.verifyToken(token) : control.verifyWithoutToken(chain);
  }
}
