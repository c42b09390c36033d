package dev.dedalus.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/**
 * The period for which a certificate was issued, and the times at which the operator acts on it.
 *
 * @param start the time of issue, without the backdating
 */
public record Validity(Instant start, Instant end) {
  /** Certificates are valid this long before they are issued, for hosts with a slow clock. */
  public static final Duration BACKDATING = Duration.ofHours(1);

  /** An upper bound on the time until a kubelet delivers a changed Secret to a running pod. */
  public static final Duration DELIVERY = Duration.ofMinutes(5);

  /** Returns a period in whole seconds, as a certificate records it. */
  public static Validity from(Instant now, Duration lifetime) {
    Instant start = now.truncatedTo(ChronoUnit.SECONDS);
    return new Validity(start, start.plus(lifetime));
  }

  /** Returns the period of a certificate that the operator has issued. */
  public static Validity ofOwn(X509Certificate certificate) {
    return new Validity(
        certificate.getNotBefore().toInstant().plus(BACKDATING),
        certificate.getNotAfter().toInstant());
  }

  public Duration lifetime() {
    return Duration.between(start, end);
  }

  /** A third of the lifetime before the end, or earlier if that leaves too little for delivery. */
  public Instant renewal() {
    Duration third = lifetime().dividedBy(3);
    Duration most = lifetime().minus(lifetime().dividedBy(6));
    Duration delivery = Collections.min(List.of(DELIVERY, most));
    return end.minus(Collections.max(List.of(third, delivery)));
  }

  /** The time after which a replacement no longer waits for pods or clients. */
  public Instant deadline() {
    return end.minus(lifetime().abs().dividedBy(12));
  }
}
