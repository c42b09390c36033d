package dev.dedalus.cli.dev;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.timer.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The system's clock, plus the time that a user has skipped. */
final class AdjustableClock implements Clock {
  /** A century later, revisions still fit in 53 bits. */
  static final Duration SKIPPED_MAX = Duration.ofDays(36_500);

  private Duration skipped = Duration.ZERO;

  void advance(long seconds) throws CommandException {
    if (seconds <= 0 || seconds > SKIPPED_MAX.minus(skipped).toSeconds()) {
      throw CommandException.usage("the clock can only advance, and by at most 100 years in total");
    }
    skipped = skipped.plusSeconds(seconds);
  }

  @Override
  public long nanos() {
    return System.nanoTime() + skipped.toNanos();
  }

  @Override
  public ClockReading read() {
    return new ClockReading(
        System.currentTimeMillis() + skipped.toMillis(), TimeUnit.NANOSECONDS.toMillis(nanos()));
  }
}
