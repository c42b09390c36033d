package dev.dedalus.operator.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces a CA in three phases, so that no pod meets a certificate that it does not trust.
 *
 * <pre>
 *           bundle      certificates   ends when
 * trust     old, new    old            every pod trusts the new CA, and clients have had notice
 * sign      old, new    new            every pod serves a certificate of the new CA
 * drop      new         new
 * </pre>
 *
 * @param active signs the certificates
 * @param next is trusted and signs nothing yet
 * @param nextPublished when every Secret and the clients' bundle were first found to contain it
 * @param previous CAs that stay trusted because a pod may still serve one of their certificates
 */
record CaRotation(
    Issuer active,
    Optional<Issuer> next,
    Optional<Instant> nextPublished,
    List<X509Certificate> previous) {

  /**
   * What the stored Secrets and the pods show about the current phase.
   *
   * @param isPublished whether every Secret and the clients' bundle match it
   * @param allTrustNext whether every pod reports the next CA as trusted
   * @param allServeActive whether every Secret and every pod has a certificate of the active CA
   * @param isOverdue whether a certificate in use is missing or about to expire
   */
  record Evidence(
      boolean isPublished, boolean allTrustNext, boolean allServeActive, boolean isOverdue) {}

  CaRotation {
    previous = List.copyOf(previous);
  }

  static CaRotation of(Issuer active) {
    return new CaRotation(active, Optional.empty(), Optional.empty(), List.of());
  }

  /** Returns the CAs that pods and clients must trust. */
  List<X509Certificate> bundle() {
    return Stream.of(active.authorities(), next.orElse(Issuer.NONE).authorities(), previous)
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** Returns the active or the next CA if it is the operator's own and needs no replacement. */
  Optional<Issuer> usableOwn(int revision, Instant now) {
    return Stream.concat(Stream.of(active), next.stream())
        .filter(issuer ->
            issuer instanceof Issuer.Own own
                && own.revision() == revision
                && now.isBefore(own.validity().renewal()))
        .findFirst();
  }

  /**
   * Takes one step towards an issuer.
   *
   * @param notice how long clients need to learn of a new CA
   */
  CaRotation towards(Issuer wanted, Evidence evidence, Duration notice, Instant now) {
    List<X509Certificate> retained = evidence.allServeActive() ? List.of() : valid(previous, now);
    if (wanted.equals(active)) {
      return new CaRotation(active, Optional.empty(), Optional.empty(), retained);
    }
    boolean isAnnounced = next.equals(Optional.of(wanted));
    Optional<Instant> published = Optional.empty();
    if (isAnnounced) {
      published = nextPublished.or(() -> Optional.of(now).filter(_ -> evidence.isPublished()));
    }
    boolean isReady =
        published.filter(time -> !now.isBefore(time.plus(notice))).isPresent()
            && evidence.isPublished()
            && evidence.allTrustNext();
    if (!isReady && !cannotWait(evidence, now)) {
      return new CaRotation(active, Optional.of(wanted), published, retained);
    }
    List<X509Certificate> old =
        Stream.concat(valid(active.authorities(), now).stream(), retained.stream())
            .filter(authority -> !wanted.authorities().contains(authority))
            .distinct()
            .toList();
    return new CaRotation(wanted, Optional.empty(), Optional.empty(), old);
  }

  /** A pod that stays down must not cause the certificates of all other pods to expire. */
  private boolean cannotWait(Evidence evidence, Instant now) {
    return switch (active) {
      case Issuer.Own own -> !now.isBefore(own.validity().deadline());
      case Issuer.External external -> external.authorities().isEmpty() || evidence.isOverdue();
    };
  }

  private static List<X509Certificate> valid(List<X509Certificate> authorities, Instant now) {
    return authorities.stream().filter(one -> now.isBefore(one.getNotAfter().toInstant())).toList();
  }
}
