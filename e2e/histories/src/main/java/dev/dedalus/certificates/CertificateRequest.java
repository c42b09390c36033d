package dev.dedalus.certificates;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/**
 * Builds a certificate. By default it has a P-256 key, serves clients and servers, and is valid
 * from a day ago for a year.
 */
public final class CertificateRequest {
  private static final int COMMON_NAME_LENGTH_MAX = 64;

  /** An extended key usage. */
  public enum Usage {
    SERVER,
    CLIENT
  }

  /** The algorithm and size of a key. */
  public enum Key {
    P256("EC", 256),
    P384("EC", 384),
    P521("EC", 521),
    RSA("RSA", 2048),
    ED25519("Ed25519", 255);

    private final String algorithm;
    private final int bits;

    Key(String algorithm, int bits) {
      this.algorithm = algorithm;
      this.bits = bits;
    }
  }

  private final @Nullable TestAuthority issuer;
  private final List<String> names;
  private Instant notBefore = Instant.now().minus(Duration.ofDays(1));
  private Instant notAfter = notBefore.plus(Duration.ofDays(365));
  private List<Usage> usages = List.of(Usage.values());
  private Key key = Key.P256;

  /** Creates a request. Without an issuer, the certificate is self-signed. */
  CertificateRequest(@Nullable TestAuthority issuer, List<String> names) {
    this.issuer = issuer;
    this.names = names;
  }

  /** Sets the validity. */
  public CertificateRequest valid(Instant from, Instant until) {
    notBefore = from;
    notAfter = until;
    return this;
  }

  /** Sets the extended key usages. */
  public CertificateRequest usages(Usage... allowed) {
    usages = List.of(allowed);
    return this;
  }

  /** Sets the kind of key. */
  public CertificateRequest key(Key kind) {
    key = kind;
    return this;
  }

  /** Generates a key and signs its certificate. */
  public TestCertificate issue() {
    return sign(false);
  }

  TestCertificate issueAuthority() {
    return sign(true);
  }

  private TestCertificate sign(boolean authority) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(key.algorithm);
      generator.initialize(key.bits);
      KeyPair pair = generator.generateKeyPair();
      PrivateKey signer = issuer == null ? pair.getPrivate() : issuer.own().key();
      List<X509Certificate> chain = new ArrayList<>();
      chain.add(
          new JcaX509CertificateConverter()
              .getCertificate(
                  content(pair.getPublic(), authority)
                      .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer))));
      chain.addAll(issuer == null ? List.of() : issuer.intermediates());
      return new TestCertificate(List.copyOf(chain), pair.getPrivate());
    } catch (GeneralSecurityException | IOException | OperatorCreationException failure) {
      throw new IllegalStateException("cannot issue a certificate for " + names, failure);
    }
  }

  @SuppressWarnings("JavaUtilDate") // Bouncy Castle takes Dates
  private X509v3CertificateBuilder content(PublicKey subjectKey, boolean authority)
      throws GeneralSecurityException, IOException {
    String first = names.getFirst();
    X500Name subject =
        new X500NameBuilder()
            .addRDN(
                BCStyle.CN, first.substring(0, Math.min(first.length(), COMMON_NAME_LENGTH_MAX)))
            .build();
    JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
                issuer == null
                    ? subject
                    : X500Name.getInstance(
                        issuer.certificate().getSubjectX500Principal().getEncoded()),
                new BigInteger(120, new SecureRandom()),
                Date.from(notBefore),
                Date.from(notAfter),
                subject,
                subjectKey)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(authority))
            .addExtension(
                Extension.keyUsage,
                true,
                new KeyUsage(authority ? KeyUsage.keyCertSign : KeyUsage.digitalSignature))
            .addExtension(
                Extension.subjectKeyIdentifier,
                false,
                identifiers.createSubjectKeyIdentifier(subjectKey))
            .addExtension(
                Extension.authorityKeyIdentifier,
                false,
                identifiers.createAuthorityKeyIdentifier(
                    issuer == null ? subjectKey : issuer.certificate().getPublicKey()));
    return authority
        ? builder
        : builder
            .addExtension(Extension.subjectAlternativeName, false, alternativeNames())
            .addExtension(Extension.extendedKeyUsage, false, extendedKeyUsage());
  }

  private GeneralNames alternativeNames() {
    return new GeneralNames(
        names.stream()
            .map(name ->
                new GeneralName(
                    IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
            .toArray(GeneralName[]::new));
  }

  private ExtendedKeyUsage extendedKeyUsage() {
    return new ExtendedKeyUsage(
        usages.stream()
            .map(usage ->
                usage == Usage.SERVER
                    ? KeyPurposeId.id_kp_serverAuth
                    : KeyPurposeId.id_kp_clientAuth)
            .toArray(KeyPurposeId[]::new));
  }
}
