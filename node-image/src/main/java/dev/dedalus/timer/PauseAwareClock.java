package dev.dedalus.timer;

import dev.dedalus.evaluate.ClockReading;
import java.util.concurrent.TimeUnit;

/**
 * A clock that discounts the time during which the process was paused. A process that was suspended
 * or starved must read the messages that arrived meanwhile before it acts on timeouts. Otherwise a
 * leader would propose everything again, and a follower would replace a healthy leader. An interval
 * in which the node neither slept nor read the clock therefore counts as only a short time. Used by
 * one thread.
 */
public final class PauseAwareClock implements Clock {
  /** Exceeds the duration of a step. */
  static final long MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Clock clock;
  private long last;
  private long asleep = Long.MAX_VALUE;
  private long lost;

  public PauseAwareClock(Clock clock) {
    this.clock = clock;
    this.last = clock.nanos();
  }

  /** Announces that the node will sleep for this long, unless a message arrives. */
  public void sleeps(long nanos) {
    asleep = nanos;
  }

  /** Includes the pauses, because rules use this time to judge how old their information is. */
  @Override
  public ClockReading read() {
    return clock.read();
  }

  @Override
  public long nanos() {
    long now = clock.nanos();
    long passed = now - last;
    if (passed - MOMENT_NANOS > asleep) {
      lost += passed - MOMENT_NANOS - asleep;
    }
    if (passed > 0) {
      last = now;
      asleep = Math.max(0, asleep - passed);
    }
    return now - lost;
  }
}
