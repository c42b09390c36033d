package dev.dedalus.timer;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * The deadlines of a node's unkeyed timers. An overdue timer fires only once, and its next period
 * starts at that time.
 */
public final class Timers {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final List<TimerSpec> specs;
  private final long[] due;
  private final RandomGenerator random;

  /**
   * Starts all timers. Each first fires after one period.
   *
   * @param now the node's clock in nanoseconds, as in the other methods
   */
  public Timers(List<TimerSpec> specs, RandomGenerator random, long now) {
    this.specs = List.copyOf(specs);
    this.random = random;
    due = new long[specs.size()];
    for (int i = 0; i < due.length; i++) {
      due[i] = next(this.specs.get(i), now);
    }
  }

  private long next(TimerSpec spec, long now) {
    long jitter = random.nextLong(spec.jitterMillis() * NANOS_PER_MILLI + 1);
    return now + spec.periodMillis() * NANOS_PER_MILLI + jitter;
  }

  /** Returns the names of the timers that are due, and starts their next periods. */
  public List<String> take(long now) {
    List<String> taken = new ArrayList<>();
    for (int i = 0; i < due.length; i++) {
      if (due[i] - now <= 0) {
        TimerSpec spec = specs.get(i);
        taken.add(spec.relation());
        due[i] = next(spec, now);
      }
    }
    return taken;
  }

  /** Returns the nanoseconds until the next deadline, at least 0; empty without timers. */
  public OptionalLong nanosLeft(long now) {
    OptionalLong least = OptionalLong.empty();
    for (long each : due) {
      long left = Math.max(0, each - now);
      least = OptionalLong.of(Math.min(left, least.orElse(left)));
    }
    return least;
  }
}
