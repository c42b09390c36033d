package dev.dedalus.pki;

import dev.dedalus.admin.health.TlsStatus;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A certificate chain, leaf first, with the private key of its leaf. */
public record Credential(List<X509Certificate> chain, PrivateKey key) {
  public static final String CERTIFICATE = "tls.crt";
  public static final String KEY = "tls.key";

  public Credential {
    chain = List.copyOf(chain);
  }

  /**
   * Reads the entries of a Secret.
   *
   * @throws IllegalArgumentException if one is missing or invalid, or the two do not match
   */
  public static Credential parse(Map<String, String> data) {
    List<X509Certificate> chain = PemText.certificates(data.getOrDefault(CERTIFICATE, ""));
    if (chain.isEmpty()) {
      throw new IllegalArgumentException("the certificate is missing");
    }
    PrivateKey key = PemText.key(data.getOrDefault(KEY, ""));
    if (!matches(key, chain.getFirst().getPublicKey())) {
      throw new IllegalArgumentException("the private key does not belong to the certificate");
    }
    return new Credential(chain, key);
  }

  private static boolean matches(PrivateKey key, PublicKey publicKey) {
    try {
      Signature signature =
          Signature.getInstance(
              switch (key.getAlgorithm()) {
                case "EC" -> "SHA256withECDSA";
                case "RSA" -> "SHA256withRSA";
                default -> key.getAlgorithm();
              });
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(publicKey);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  public String fingerprint() {
    return TlsStatus.Certificate.of(certificate()).fingerprint();
  }

  /** Returns the first of some CAs that has signed this chain, whatever the time. */
  public Optional<X509Certificate> signerAmong(List<X509Certificate> authorities) {
    for (int i = 0; i < chain.size(); i++) {
      X509Certificate link = chain.get(i);
      if (i > 0 && !hasSigned(link, chain.get(i - 1))) {
        break;
      }
      Optional<X509Certificate> signer =
          authorities.stream().filter(authority -> hasSigned(authority, link)).findFirst();
      if (signer.isPresent()) {
        return signer;
      }
    }
    return Optional.empty();
  }

  private static boolean hasSigned(X509Certificate issuer, X509Certificate subject) {
    if (!issuer.getSubjectX500Principal().equals(subject.getIssuerX500Principal())) {
      return false;
    }
    try {
      subject.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    return fingerprint();
  }
}
