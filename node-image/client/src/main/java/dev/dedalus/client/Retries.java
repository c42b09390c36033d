package dev.dedalus.client;

import java.time.Duration;
import java.util.Set;

/**
 * For how long a client retries a request. With retries, it also replaces a broken or silent
 * connection. A request that may have taken effect is sent again only if the program recognizes it.
 * Otherwise it fails with a reason that {@linkplain RefusalReason#mayHaveTakenEffect says so}.
 *
 * @param within the time from the call, or from the end of its wait, until the last attempt
 * @param repeatable requests that are safe to retry with the same session and id; the requests of a
 *     service need no entry
 */
public record Retries(Duration within, Set<String> repeatable) {
  /** A wait and its retries end before a service forgets the answer, after 10 minutes. */
  static final Duration TOTAL_MAX = Duration.ofMinutes(4);

  /** Every failure reaches the caller, and a broken connection ends the session. */
  public static final Retries NONE = within(Duration.ZERO);

  public Retries {
    if (within.isNegative()) {
      throw new IllegalArgumentException("the time for retries is negative: " + within);
    }
    repeatable = Set.copyOf(repeatable);
  }

  /** Retries for this time, which together with the timeout may be at most four minutes. */
  public static Retries within(Duration time) {
    return new Retries(time, Set.of());
  }

  boolean areEnabled() {
    return !within.isZero();
  }

  /** Returns whether another attempt may succeed after this failure. */
  boolean cover(RefusalReason reason) {
    return switch (reason) {
      case BUSY, STOPPING, TIME_OUT, UNREACHABLE -> areEnabled();
      default -> false;
    };
  }
}
