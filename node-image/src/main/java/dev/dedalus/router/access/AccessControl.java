package dev.dedalus.router.access;

import dev.dedalus.health.RateLimitedLog;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.router.access.Rejection.Cause;
import dev.dedalus.tls.TlsFailures;
import dev.dedalus.tls.TrustBundle;
import java.net.SocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Verifies credentials and applies the rules, for all connections of a router. */
public final class AccessControl {
  private static final Rejection NO_TOKENS =
      new Rejection(Cause.INVALID_TOKEN, "this router is not configured to accept tokens");
  private static final Rejection OTHER_TOKEN =
      new Rejection(
          Cause.INVALID_TOKEN,
          "this is not the protocol's current token; read it again from the binding");
  private static final Rejection NO_CREDENTIALS =
      new Rejection(
          Cause.NO_CREDENTIALS,
          "this router requires authentication; present a token or a client certificate");
  private static final Rejection NO_BINDING_TOKEN =
      new Rejection(
          Cause.NO_CREDENTIALS,
          "this router requires the token of the protocol's binding, in the header Authorization:"
              + " Bearer TOKEN. To serve clients without it, set spec.access.anonymous, or start a"
              + " local protocol with --anonymous");
  private static final Rejection NO_TLS =
      new Rejection(
          Cause.NO_TLS,
          "this router requires TLS; connect with https, and use the protocol's binding. To serve"
              + " other clients, set spec.access.anonymous or spec.access.plaintext");
  private static final Rejection EXPIRED =
      new Rejection(
          Cause.EXPIRED,
          "the token or certificate has expired; read its file again, and present the new one");

  private final Supplier<AccessPolicy> policies;
  private final Supplier<Optional<TrustBundle>> bundles;
  private final InstantSource clock;
  private final RateLimitedLog log;
  private final TokenCache tokens = new TokenCache();
  private final SingleWriterCounter verifications = new SingleWriterCounter();
  private final SingleWriterCounter insecureRequests = new SingleWriterCounter();
  private final Map<Cause, SingleWriterCounter> rejections = new EnumMap<>(Cause.class);
  private AccessPolicy policy;
  private Optional<TrustBundle> authorities;
  private int generation;

  /**
   * Creates the access control of a router.
   *
   * @param policies supplies the latest valid access file
   * @param bundles supplies the latest CAs of client certificates, as the same object until they
   *     change
   */
  AccessControl(
      Supplier<AccessPolicy> policies,
      Supplier<Optional<TrustBundle>> bundles,
      InstantSource clock,
      RateLimitedLog log) {
    this.policies = policies;
    this.bundles = bundles;
    this.clock = clock;
    this.log = log;
    this.policy = policies.get();
    this.authorities = bundles.get();
    for (Cause cause : Cause.values()) {
      rejections.put(cause, new SingleWriterCounter());
    }
  }

  /** Returns the counter of the tokens that were not in the cache, and had to be verified. */
  public SingleWriterCounter verifications() {
    return verifications;
  }

  /** Returns the counter of the requests that were admitted without credentials or without TLS. */
  public SingleWriterCounter insecureRequests() {
    return insecureRequests;
  }

  /** Returns the counter of the rejections with a cause. */
  public SingleWriterCounter rejections(Cause cause) {
    return Objects.requireNonNull(rejections.get(cause));
  }

  /**
   * Adopts the latest files. Returns a number that changes whenever the token keys or the CAs have
   * changed, after which earlier verdicts are stale.
   */
  @SuppressWarnings({"ReferenceEquality", "OptionalEquality"}) // a reload creates new objects
  int refresh() {
    AccessPolicy latest = policies.get();
    if (latest != policy) {
      if (!latest.verifier().equals(policy.verifier())
          || latest.file().anonymous() != policy.file().anonymous()
          || !latest.bindingTokens().equals(policy.bindingTokens())) {
        tokens.clear();
        generation++;
      }
      policy = latest;
    }
    Optional<TrustBundle> trusted = bundles.get();
    if (trusted != authorities) {
      authorities = trusted;
      generation++;
    }
    return generation;
  }

  /** Returns the rejection of a client that has presented nothing. */
  private Rejection noCredentials() {
    return policy.bindingTokens().isEmpty() ? NO_CREDENTIALS : NO_BINDING_TOKEN;
  }

  /** Returns whether the latest access file admits clients without credentials. */
  public boolean isAnonymous() {
    return policies.get().file().anonymous();
  }

  /** Returns the rejection of a connection without TLS, unless the access file admits it. */
  @Nullable Rejection plaintextRejection() {
    return policy.file().plaintext() ? null : NO_TLS;
  }

  /** Verifies the certificates of a client without a token, which may be none. */
  Verdict verifyWithoutToken(List<X509Certificate> chain) {
    if (policy.file().anonymous()) {
      return Caller.ANONYMOUS;
    }
    return chain.isEmpty() ? noCredentials() : verifyCertificate(chain);
  }

  /** Verifies a token, or finds it in the cache. */
  Verdict verifyToken(String token) {
    TokenCache.Key key = TokenCache.Key.of(token);
    if (policy.bindingTokens().contains(key)) {
      return Caller.BINDING;
    }
    if (policy.file().anonymous()) {
      return Caller.ANONYMOUS;
    }
    if (policy.verifier().isEmpty()) {
      return policy.bindingTokens().isEmpty() ? NO_TOKENS : OTHER_TOKEN;
    }
    Caller cached = tokens.get(key);
    if (cached != null) {
      return cached;
    }
    verifications.increment();
    Verdict verdict = policy.verifier().get().verify(token, clock.millis());
    // Any pod can obtain valid tokens. Those that no rule names must not evict the others.
    if (verdict instanceof Caller caller && policy.rules().names(caller)) {
      tokens.put(key, caller);
    }
    return verdict;
  }

  /** Verifies the chain of a client that has proved possession of its key. */
  @SuppressWarnings("JavaUtilDate") // the JDK's type for a certificate's times
  private Verdict verifyCertificate(List<X509Certificate> chain) {
    if (authorities.isEmpty()) {
      return new Rejection(Cause.INVALID_CERTIFICATE, "this router trusts no client CA");
    }
    try {
      authorities.get().verifyClient(chain);
    } catch (CertificateException e) {
      return new Rejection(
          Cause.INVALID_CERTIFICATE,
          "the client certificate is not valid: " + TlsFailures.describe(e));
    }
    long expiresMillis =
        chain.stream().mapToLong(each -> each.getNotAfter().getTime()).min().orElseThrow();
    return CertificateNames.of(chain.getFirst())
        .<Verdict>map(name -> Caller.ofCertificate(name, expiresMillis))
        .orElseGet(() ->
            new Rejection(
                Cause.INVALID_CERTIFICATE,
                "the client certificate has no URI name, DNS name or common name"));
  }

  /** Replaces a verified caller by a rejection if it has expired, or if no rule names it. */
  Verdict admit(Verdict verified) {
    if (!(verified instanceof Caller caller)) {
      return verified;
    }
    if (hasExpired(caller)) {
      return EXPIRED;
    }
    if (caller.equals(Caller.ANONYMOUS) && !policy.file().anonymous()) {
      return noCredentials();
    }
    return policy.rules().names(caller)
        ? caller
        : new Rejection(
            Cause.FORBIDDEN, "no access rule names " + caller.name() + "; ask for a rule");
  }

  boolean hasExpired(Caller caller) {
    return clock.millis() >= caller.expiresMillis();
  }

  boolean allows(Caller caller, String request) {
    return policy.rules().allows(caller, request);
  }

  /** Counts a rejection, and logs it unless one with the same cause was logged recently. */
  void record(Rejection rejection, @Nullable SocketAddress client) {
    rejections(rejection.cause()).increment();
    log.log(
        rejection.cause().label(), "rejected the client at " + client + ": " + rejection.detail());
  }
}
