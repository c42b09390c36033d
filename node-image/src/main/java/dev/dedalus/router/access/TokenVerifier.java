package dev.dedalus.router.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.router.access.Rejection.Cause;
import java.security.Key;
import java.text.ParseException;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Verifies ServiceAccount tokens against the keys of one issuer. Immutable. */
final class TokenVerifier {
  /** How far the issuer's clock may be ahead. Expiry has no such tolerance. */
  static final long CLOCK_SKEW_MILLIS = 60_000;

  /** The algorithms with which Kubernetes signs. None is symmetric. */
  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(JWSAlgorithm.RS256, JWSAlgorithm.ES256, JWSAlgorithm.ES384, JWSAlgorithm.ES512);

  private static final Pattern SUBJECT =
      Pattern.compile("system:serviceaccount:([a-z0-9-]+):([a-z0-9.-]+)");

  private final AccessFile.Tokens settings;
  private final JWSVerificationKeySelector<SecurityContext> keys;

  /**
   * Creates a verifier.
   *
   * @throws IllegalArgumentException if the key set is invalid or has no usable key
   */
  TokenVerifier(AccessFile.Tokens settings) {
    this.settings = settings;
    this.keys =
        new JWSVerificationKeySelector<>(
            ALGORITHMS, new ImmutableJWKSet<>(publicKeys(settings.jwks())));
  }

  private static JWKSet publicKeys(String jwks) {
    List<JWK> usable;
    try {
      usable =
          JWKSet.parse(jwks).getKeys().stream()
              .filter(key -> key instanceof RSAKey || key instanceof ECKey)
              .map(JWK::toPublicJWK)
              .toList();
    } catch (ParseException e) {
      throw new IllegalArgumentException("tokens.jwks is not a JWK Set: " + e.getMessage(), e);
    }
    if (usable.isEmpty()) {
      throw new IllegalArgumentException("tokens.jwks contains no RSA or EC key");
    }
    return new JWKSet(usable);
  }

  /**
   * Checks the signature and all claims. The result states the expiry, but is not checked for it.
   */
  Verdict verify(String token, long nowMillis) {
    try {
      SignedJWT jwt = SignedJWT.parse(token);
      if (!ALGORITHMS.contains(jwt.getHeader().getAlgorithm())) {
        return invalid("the token's algorithm must be RS256, ES256, ES384 or ES512");
      }
      List<Key> candidates = keys.selectJWSKeys(jwt.getHeader(), null);
      if (candidates.isEmpty()) {
        return new Rejection(
            Cause.UNKNOWN_KEY,
            "the token is signed with a key that this router does not know; if the issuer has just"
                + " rotated its keys, retry later");
      }
      for (Key key : candidates) {
        if (jwt.verify(new DefaultJWSVerifierFactory().createJWSVerifier(jwt.getHeader(), key))) {
          return callerOf(jwt.getJWTClaimsSet(), nowMillis);
        }
      }
      return invalid("the token's signature is invalid");
    } catch (ParseException | JOSEException | RuntimeException e) {
      // The library's messages can quote the token.
      return invalid("the token is not a valid signed JWT");
    }
  }

  @SuppressWarnings("JavaUtilDate") // the library's type for times
  private Verdict callerOf(JWTClaimsSet claims, long nowMillis) {
    if (!settings.issuer().equals(claims.getIssuer())) {
      return invalid("the token is from another issuer");
    }
    if (!claims.getAudience().contains(settings.audience())) {
      return new Rejection(
          Cause.WRONG_AUDIENCE,
          "the token is for another audience; request a token for " + settings.audience());
    }
    Date expires = claims.getExpirationTime();
    if (expires == null) {
      return invalid("the token has no expiry; use a projected ServiceAccount token");
    }
    Date notBefore = claims.getNotBeforeTime();
    if (notBefore != null && notBefore.getTime() > nowMillis + CLOCK_SKEW_MILLIS) {
      return invalid("the token is not valid yet; check the clocks of the issuer and the router");
    }
    Matcher subject = SUBJECT.matcher(Objects.requireNonNullElse(claims.getSubject(), ""));
    return subject.matches()
        ? Caller.ofServiceAccount(subject.group(1), subject.group(2), expires.getTime())
        : invalid("the token's subject is not a ServiceAccount");
  }

  private static Rejection invalid(String detail) {
    return new Rejection(Cause.INVALID_TOKEN, detail);
  }
}
