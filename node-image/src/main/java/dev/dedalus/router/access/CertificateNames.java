package dev.dedalus.router.access;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * Determines the name of a client certificate. A certificate has a single name, so that the owner
 * of a session does not depend on the rules.
 */
final class CertificateNames {
  private static final int DNS = 2;
  private static final int URI = 6;

  private CertificateNames() {}

  /** Returns the first URI name, or else the first DNS name, or else the common name. */
  static Optional<String> of(X509Certificate certificate) {
    try {
      Collection<List<?>> names =
          Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
      List<Rdn> subject = new LdapName(certificate.getSubjectX500Principal().getName()).getRdns();
      return first(names, URI)
          .or(() -> first(names, DNS))
          .or(() -> commonName(subject))
          .filter(name -> name.chars().noneMatch(Character::isISOControl));
    } catch (CertificateParsingException | InvalidNameException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> first(Collection<List<?>> names, int type) {
    return names.stream()
        .filter(name -> name.getFirst().equals(type))
        .map(name -> String.valueOf(name.get(1)))
        .findFirst();
  }

  private static Optional<String> commonName(List<Rdn> subject) {
    return subject.reversed().stream()
        .filter(part -> part.getType().equalsIgnoreCase("CN") && part.getValue() instanceof String)
        .map(part -> (String) part.getValue())
        .findFirst();
  }
}
