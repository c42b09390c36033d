package dev.dedalus.operator.tls;

import dev.dedalus.pki.Credential;
import dev.dedalus.pki.PemText;
import dev.dedalus.pki.Validity;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The certificate in a Secret that pods mount.
 *
 * @param predecessors the fingerprints of recent certificates from the same CA, newest first. A pod
 *     may serve one of them until its kubelet delivers the current one.
 */
record Leaf(Credential credential, List<String> predecessors) {
  static final String MODE = "mode";

  /** The shortest lifetime is renewed 15 times within {@link Validity#DELIVERY}. */
  static final int PREDECESSORS_MAX = 16;

  private static final String PREDECESSORS = "predecessors";

  Leaf {
    predecessors = predecessors.stream().limit(PREDECESSORS_MAX).toList();
  }

  /** Returns empty if the entries are invalid, so that the certificate is issued again. */
  static Optional<Leaf> parse(Map<String, String> data) {
    try {
      return Optional.of(
          new Leaf(Credential.parse(data), data.getOrDefault(PREDECESSORS, "").lines().toList()));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /** Returns the leaf with a credential of an issuer, which may succeed an earlier one. */
  static Leaf after(Optional<Leaf> before, Credential credential, Issuer issuer) {
    if (before.isPresent() && before.get().credential().chain().equals(credential.chain())) {
      return before.get();
    }
    Optional<X509Certificate> signer = credential.signerAmong(issuer.authorities());
    return new Leaf(
        credential,
        before
            .filter(leaf -> leaf.credential().signerAmong(issuer.authorities()).equals(signer))
            .map(Leaf::fingerprints)
            .orElse(List.of()));
  }

  Map<String, String> data() {
    Map<String, String> data = new TreeMap<>();
    data.put(Credential.CERTIFICATE, PemText.of(credential.chain()));
    data.put(Credential.KEY, PemText.of(credential.key()));
    if (!predecessors.isEmpty()) {
      data.put(PREDECESSORS, String.join("\n", predecessors));
    }
    return data;
  }

  boolean isFrom(Issuer issuer) {
    return credential.signerAmong(issuer.authorities()).isPresent();
  }

  /** The fingerprints of this certificate and its predecessors. */
  List<String> fingerprints() {
    return Stream.concat(Stream.of(credential.fingerprint()), predecessors.stream()).toList();
  }

  Instant expiry() {
    return credential.certificate().getNotAfter().toInstant();
  }

  /** Whether the certificate has so little time left that any replacement is better than none. */
  boolean isOverdue(Instant now) {
    Instant start = credential.certificate().getNotBefore().toInstant();
    return !now.isBefore(new Validity(start, expiry()).deadline());
  }
}
