package dev.dedalus.operator.tls;

import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.pki.Credential;
import dev.dedalus.pki.Validity;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;

/** The source of a protocol's certificates. */
sealed interface Issuer {
  /** The issuer of a protocol that has no certificate yet. */
  Issuer NONE = new External(List.of());

  /** The CAs that a pod must trust to accept this issuer's certificates. */
  List<X509Certificate> authorities();

  /**
   * A CA that the operator has created.
   *
   * @param revision the {@code spec.tls.caRevision} for which it was created
   */
  record Own(Credential authority, int revision) implements Issuer {
    @Override
    public List<X509Certificate> authorities() {
      return authority.chain();
    }

    Validity validity() {
      return Validity.ofOwn(authority.certificate());
    }
  }

  /** CAs whose keys the operator lacks: those of the user's Secrets, or its own after a loss. */
  record External(List<X509Certificate> authorities) implements Issuer {
    public External {
      authorities =
          authorities.stream()
              .distinct()
              .sorted(Comparator.comparing(one -> TlsStatus.Certificate.of(one).fingerprint()))
              .toList();
    }
  }
}
