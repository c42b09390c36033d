package dev.dedalus.advice;

import dev.dedalus.planner.search.CancellationToken;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * When a search for edits must stop. It then reports the edits that it has checked.
 *
 * @param exploring ends the search for further candidates, to leave time for checking the best
 * @param total ends all work
 */
public record TimeLimit(CancellationToken exploring, CancellationToken total) {
  /** Leaves only the limits on the number of candidates. */
  public static final TimeLimit NONE =
      new TimeLimit(CancellationToken.NONE, CancellationToken.NONE);

  /** Starts a limit, of which half is for exploring. */
  public static TimeLimit of(Duration time, LongSupplier nanos, CancellationToken cancellation) {
    long start = nanos.getAsLong();
    Predicate<Duration> hasPassed =
        part -> cancellation.isCancelled() || nanos.getAsLong() - start >= part.toNanos();
    Duration half = time.dividedBy(2);
    return new TimeLimit(() -> hasPassed.test(half), () -> hasPassed.test(time));
  }
}
