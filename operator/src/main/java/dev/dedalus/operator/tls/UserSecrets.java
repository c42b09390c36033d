package dev.dedalus.operator.tls;

import dev.dedalus.pki.Credential;
import dev.dedalus.pki.PemText;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The certificates that {@code spec.tls.secretPrefix} names. The operator checks and copies them,
 * because a pod that mounted an invalid one would exit, and because a change of their CA needs the
 * same three phases as that of its own.
 *
 * @param credentials the usable certificates by identity
 * @param issuer the CAs of all Secrets; empty unless all of them are usable
 */
record UserSecrets(
    Map<String, Credential> credentials, Optional<Issuer> issuer, List<String> problems) {
  static final UserSecrets NONE = new UserSecrets(Map.of(), Optional.empty(), List.of());

  private static final int DNS_NAME = 2;
  private static final List<String> SERVER_AND_CLIENT_AUTH =
      List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

  static UserSecrets read(TlsStore store, String prefix, List<String> identities, Instant now) {
    Map<String, Credential> credentials = new TreeMap<>();
    List<X509Certificate> all = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (String identity : identities) {
      String name = TlsNames.secret(prefix, identity);
      try {
        Map<String, String> data =
            store
                .userSecret(name)
                .orElseThrow(() -> new IllegalArgumentException("it does not exist"));
        List<X509Certificate> authorities =
            PemText.certificates(data.getOrDefault(TlsMounts.AUTHORITIES, ""));
        Credential credential = Credential.parse(data);
        check(credential, authorities, identity, now);
        credentials.put(identity, credential);
        all.addAll(authorities);
      } catch (IllegalArgumentException | CertificateParsingException invalid) {
        problems.add(
            "the Secret %s cannot be used for %s: %s"
                .formatted(name, identity, invalid.getMessage()));
      } catch (TlsStore.RefusedException refused) {
        problems.add(String.valueOf(refused.getMessage()));
      }
    }
    return new UserSecrets(
        credentials,
        problems.isEmpty() ? Optional.of(new Issuer.External(all)) : Optional.empty(),
        problems);
  }

  private static void check(
      Credential credential, List<X509Certificate> authorities, String identity, Instant now)
      throws CertificateParsingException {
    X509Certificate certificate = credential.certificate();
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    List<String> usages = certificate.getExtendedKeyUsage();
    require(
        names != null && names.contains(List.of(DNS_NAME, identity)),
        "the certificate lacks this DNS name");
    require(
        usages == null || usages.containsAll(SERVER_AND_CLIENT_AUTH),
        "the certificate needs the usages server auth and client auth");
    require(
        credential.signerAmong(authorities).isPresent(),
        "ca.crt does not contain the CA of the certificate");
    Instant end = certificate.getNotAfter().toInstant();
    require(now.isBefore(end), "the certificate expired at " + end);
    Instant start = certificate.getNotBefore().toInstant();
    require(
        !now.plus(Duration.ofMinutes(1)).isBefore(start),
        "the certificate is not valid before " + start);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
