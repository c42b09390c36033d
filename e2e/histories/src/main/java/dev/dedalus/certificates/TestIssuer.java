package dev.dedalus.certificates;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Collectors;

/**
 * A signing key that issues tokens in the form of projected ServiceAccount tokens. It does not use
 * the JWT library of the routers.
 */
public final class TestIssuer {
  /** The issuer of all tokens. */
  public static final String ISSUER = "https://kubernetes.default.svc.cluster.local";

  /** The audience of all tokens. */
  public static final String AUDIENCE = "dedalus:shop/kv";

  private final String keyId;
  private final KeyPair keys;

  private TestIssuer(String keyId, String algorithm, int bits) {
    this.keyId = keyId;
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      generator.initialize(bits);
      this.keys = generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Creates an issuer that signs with RS256. */
  public static TestIssuer rsa(String keyId) {
    return new TestIssuer(keyId, "RSA", 2048);
  }

  /** Creates an issuer that signs with ES256. */
  public static TestIssuer ec(String keyId) {
    return new TestIssuer(keyId, "EC", 256);
  }

  /** Returns the text of an access file with the keys of some issuers, and rules in JSON. */
  public static String accessFile(String rules, TestIssuer... issuers) {
    return """
    {"tokens": {"issuer": "%s", "audience": "%s", "jwks": %s}, "rules": [%s]}
    """
        .formatted(ISSUER, AUDIENCE, jwks(issuers), rules);
  }

  /** Returns the JWK Set of some issuers. */
  public static String jwks(TestIssuer... issuers) {
    return Arrays.stream(issuers)
        .map(TestIssuer::jwk)
        .collect(Collectors.joining(",", "{\"keys\": [", "]}"));
  }

  /** Returns the claims of a token for {@code NAMESPACE/NAME}, in JSON. */
  public static String claims(String account, Instant expiry) {
    return """
    {"iss": "%s", "aud": ["%s"], "sub": "system:serviceaccount:%s", "nbf": 0, "exp": %d}\
    """
        .formatted(ISSUER, AUDIENCE, account.replace('/', ':'), expiry.getEpochSecond());
  }

  /** Encodes a part of a token. */
  public static String encode(String text) {
    return encode(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Encodes a part of a token. */
  public static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Returns a valid token for {@code NAMESPACE/NAME}. */
  public String token(String account, Instant expiry) {
    return sign(claims(account, expiry));
  }

  /** Returns a token with any claims. */
  public String sign(String claims) {
    boolean rsa = publicKey() instanceof RSAPublicKey;
    String header = "{\"alg\": \"%s\", \"kid\": \"%s\"}".formatted(rsa ? "RS256" : "ES256", keyId);
    String content = encode(header) + "." + encode(claims);
    try {
      Signature signature =
          Signature.getInstance(rsa ? "SHA256withRSA" : "SHA256withECDSAinP1363Format");
      signature.initSign(keys.getPrivate());
      signature.update(content.getBytes(StandardCharsets.US_ASCII));
      return content + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the key that verifies the tokens. */
  public PublicKey publicKey() {
    return keys.getPublic();
  }

  private String jwk() {
    if (publicKey() instanceof RSAPublicKey rsa) {
      return """
      {"use": "sig", "kty": "RSA", "kid": "%s", "alg": "RS256", "n": "%s", "e": "%s"}\
      """
          .formatted(keyId, encode(rsa.getModulus(), 256), encode(rsa.getPublicExponent(), 3));
    }
    var point = ((ECPublicKey) publicKey()).getW();
    return """
    {"use": "sig", "kty": "EC", "kid": "%s", "crv": "P-256", "alg": "ES256", "x": "%s", "y": "%s"}\
    """
        .formatted(keyId, encode(point.getAffineX(), 32), encode(point.getAffineY(), 32));
  }

  private static String encode(BigInteger number, int bytes) {
    String digits = number.toString(16);
    return encode(HexFormat.of().parseHex("0".repeat(2 * bytes - digits.length()) + digits));
  }
}
