package dev.dedalus.operator.tls;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.pki.Validity;
import java.time.Instant;
import java.util.Optional;

/**
 * Switches a running protocol between plaintext and TLS. Only neighboring modes can talk to each
 * other, so each step waits until every pod reports the current mode.
 *
 * <pre>
 * off &lt;-&gt; accept &lt;-&gt; speak &lt;-&gt; require
 * </pre>
 *
 * @param mode empty for off, in which pods mount no certificate
 * @param published when every Secret was first found to contain the mode, during a step down
 */
record ModeSwitch(Optional<PeerTlsMode> mode, Optional<Instant> published) {
  static final ModeSwitch OFF = new ModeSwitch(Optional.empty(), Optional.empty());

  static ModeSwitch of(PeerTlsMode mode) {
    return new ModeSwitch(Optional.of(mode), Optional.empty());
  }

  boolean is(PeerTlsMode other) {
    return mode.equals(Optional.of(other));
  }

  String text() {
    return mode.map(PeerTlsMode::text).orElse("off");
  }

  /**
   * Takes one step towards {@code require} if TLS is enabled, and otherwise towards off.
   *
   * @param isPublished whether every Secret contains the current mode
   */
  ModeSwitch next(boolean isEnabled, Fleet fleet, boolean isPublished, Instant now) {
    if (fleet.isEmpty()) {
      return isEnabled ? of(PeerTlsMode.REQUIRE) : OFF;
    }
    // The stored mode is outdated if an operator that predates TLS has removed all mounts.
    if (mode.isEmpty() || fleet.isUnmounted()) {
      return isEnabled ? of(PeerTlsMode.ACCEPT) : OFF;
    }
    PeerTlsMode current = mode.get();
    if (!isEnabled) {
      return down(current, fleet, isPublished, now);
    }
    return isPublished ? up(current, fleet) : of(current);
  }

  private static ModeSwitch up(PeerTlsMode current, Fleet fleet) {
    if (!fleet.isFullyMounted() || !fleet.notInMode(current).isEmpty()) {
      return of(current);
    }
    return switch (current) {
      case ACCEPT -> of(PeerTlsMode.SPEAK);
      case SPEAK -> of(fleet.withPlaintext().isEmpty() ? PeerTlsMode.REQUIRE : current);
      case REQUIRE -> of(current);
    };
  }

  /** TLS may be the reason why a pod is silent, so a step down waits only for the delivery time. */
  private ModeSwitch down(PeerTlsMode current, Fleet fleet, boolean isPublished, Instant now) {
    Optional<Instant> since = published.or(() -> Optional.of(now).filter(_ -> isPublished));
    boolean isDelivered =
        since
            .filter(time ->
                fleet.notInMode(current).isEmpty() || !now.isBefore(time.plus(Validity.DELIVERY)))
            .isPresent();
    if (!isDelivered) {
      return new ModeSwitch(mode, since);
    }
    return switch (current) {
      case REQUIRE -> of(PeerTlsMode.SPEAK);
      case SPEAK -> of(PeerTlsMode.ACCEPT);
      case ACCEPT -> OFF;
    };
  }
}
