package dev.dedalus.operator.tls;

import dev.dedalus.admin.health.TlsStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a step of {@link TlsReconciler}.
 *
 * @param before the state that the pods' reports refer to
 * @param state the state that is stored now
 * @param accessHash the hash of the stored access file; empty if there is none
 * @param renewed the Secrets that have received a new certificate
 * @param problems what a user must correct, a sentence each
 */
record TlsOutcome(
    TlsState before,
    TlsState state,
    Fleet fleet,
    Publication publication,
    Optional<String> accessHash,
    List<String> renewed,
    List<String> problems) {

  /** The earliest expiry among the stored and the served certificates. */
  Optional<Instant> certificateExpiry() {
    return Stream.concat(
            publication.leaves().values().stream().map(Leaf::expiry),
            fleet.pods().stream().flatMap(PodReport::served).map(TlsStatus.Certificate::notAfter))
        .min(Comparator.naturalOrder());
  }

  /** Whether a pod serves a certificate that has been renewed in its Secret. */
  boolean isDeliveringRenewal() {
    Set<String> renewedSince =
        publication.leaves().values().stream()
            .flatMap(leaf -> leaf.predecessors().stream())
            .collect(Collectors.toSet());
    return fleet.pods().stream()
        .flatMap(PodReport::served)
        .anyMatch(served -> renewedSince.contains(served.fingerprint()));
  }

  /** The earliest expiry among the CAs that have signed a stored certificate. */
  Optional<Instant> caExpiry() {
    return publication.leaves().values().stream()
        .flatMap(leaf -> leaf.credential().signerAmong(state.rotation().bundle()).stream())
        .map(authority -> authority.getNotAfter().toInstant())
        .min(Comparator.naturalOrder());
  }
}
