package dev.dedalus.operator.apply;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delays a change that blocks requests until the status has announced it for a notice period. A
 * restarted operator starts the period again.
 */
public final class InterruptionNotice {
  /** The notice period of a deployed operator. */
  public static final Duration DEFAULT_PERIOD = Duration.ofSeconds(10);

  private static final int PROTOCOLS_MAX = 10_000;

  /** The reasons of a change in progress, during which an earlier announcement remains valid. */
  private static final Set<String> BEGUN =
      Set.of(
          Reason.Applying.name(),
          Reason.RollingOut.name(),
          Reason.Replacing.name(),
          Reason.PodsNotReady.name());

  private final InstantSource clock;
  private final Duration period;
  private final Map<String, Period> periods = new LinkedHashMap<>();

  /** A period starts with the last reconcile before the status shows the announcement. */
  private record Period(Instant start, boolean isAnnounced) {}

  /** Creates a notice that has announced nothing yet. */
  public InterruptionNotice(InstantSource clock, Duration period) {
    this.clock = clock;
    this.period = period;
  }

  /** How long an interruption is announced before it begins. */
  public Duration period() {
    return period;
  }

  /**
   * Restarts the period unless the status already announces an interruption. Call it once per
   * reconcile, before {@link #hasElapsed} and before the status is written.
   */
  public synchronized void observe(ProtocolResource protocol) {
    String reason = reason(protocol);
    String key = key(protocol);
    Period last = periods.get(key);
    if (reason.equals(Reason.InterruptionAhead.name())) {
      periods.put(key, new Period(last == null ? clock.instant() : last.start(), true));
    } else if (!BEGUN.contains(reason) || !isOver(last)) {
      periods.put(key, new Period(clock.instant(), false));
    }
    if (periods.size() > PROTOCOLS_MAX) {
      periods.remove(periods.keySet().iterator().next());
    }
  }

  /** Whether an interruption has been announced for the whole period, or has already begun. */
  public synchronized boolean hasElapsed(ProtocolResource protocol) {
    return reason(protocol).equals(Reason.Replacing.name()) || isOver(periods.get(key(protocol)));
  }

  private boolean isOver(@Nullable Period last) {
    return last != null
        && last.isAnnounced()
        && !clock.instant().isBefore(last.start().plus(period));
  }

  private static String key(ProtocolResource protocol) {
    return protocol.getMetadata().getUid() + "/" + protocol.getMetadata().getGeneration();
  }

  /** Why the newest spec is being reconciled; empty if it is not. */
  private static String reason(ProtocolResource protocol) {
    return protocol
        .getStatus()
        .trueCondition(ConditionType.Reconciling)
        .filter(one -> one.observedGeneration() == protocol.getMetadata().getGeneration())
        .map(Condition::reason)
        .orElse("");
  }
}
