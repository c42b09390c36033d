package dev.dedalus.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.ASN1OctetString;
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

/** Issues P-256 certificates with the extensions that strict verification (RFC 5280) requires. */
public final class Certificates {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int SERIAL_BITS = 127;

  /** What a certificate may be used for. */
  public enum Purpose {
    /** Both ends of a connection between pods. */
    PEER,
    /** Only the server's end of a client's connection. */
    SERVER
  }

  private Certificates() {}

  /** Creates a CA. Its name is unique, so that verifiers can tell it from its predecessor. */
  public static Credential authority(String protocol, Validity validity) {
    try {
      KeyPair pair = keyPair();
      X500Name name = name(protocol + " CA " + HexFormat.of().toHexDigits(RANDOM.nextLong()));
      X509v3CertificateBuilder builder =
          builder(name, name, pair.getPublic(), pair.getPublic(), validity)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
              .addExtension(
                  Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      return new Credential(List.of(sign(builder, pair.getPrivate())), pair.getPrivate());
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException("cannot create a CA", e);
    }
  }

  /** Issues a certificate with a new key, for DNS names and IP addresses. */
  public static Credential issue(
      Credential authority, List<String> names, Purpose purpose, Validity validity) {
    KeyPurposeId[] usages =
        switch (purpose) {
          case PEER ->
              new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
          case SERVER -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth};
        };
    X509Certificate signer = authority.certificate();
    try {
      KeyPair pair = keyPair();
      X509v3CertificateBuilder builder =
          builder(
                  X500Name.getInstance(signer.getSubjectX500Principal().getEncoded()),
                  name(names.getFirst().split("\\.", 2)[0]),
                  signer.getPublicKey(),
                  pair.getPublic(),
                  validity)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
              .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usages))
              .addExtension(Extension.subjectAlternativeName, false, alternativeNames(names));
      return new Credential(List.of(sign(builder, authority.key())), pair.getPrivate());
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException("cannot issue a certificate for " + names, e);
    }
  }

  /** Whether a certificate has exactly these names, in this order. */
  public static boolean hasNames(X509Certificate certificate, List<String> names) {
    byte[] value = certificate.getExtensionValue(Extension.subjectAlternativeName.getId());
    return value != null
        && GeneralNames.getInstance(ASN1OctetString.getInstance(value).getOctets())
            .equals(alternativeNames(names));
  }

  private static GeneralNames alternativeNames(List<String> names) {
    return new GeneralNames(
        names.stream()
            .map(name ->
                new GeneralName(
                    IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
            .toArray(GeneralName[]::new));
  }

  private static X509v3CertificateBuilder builder(
      X500Name issuer, X500Name subject, PublicKey issuerKey, PublicKey key, Validity validity)
      throws GeneralSecurityException, IOException {
    JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
    return new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
            Date.from(validity.start().minus(Validity.BACKDATING)),
            Date.from(validity.end()),
            subject,
            key)
        .addExtension(
            Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key))
        .addExtension(
            Extension.authorityKeyIdentifier,
            false,
            identifiers.createAuthorityKeyIdentifier(issuerKey));
  }

  private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
      throws GeneralSecurityException, OperatorCreationException {
    return new JcaX509CertificateConverter()
        .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
  }

  private static X500Name name(String commonName) {
    return new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
  }

  private static KeyPair keyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }
}
