package dev.dedalus.timer;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * The deadlines of a node's unkeyed timers. An overdue timer fires only once, and its next period
 * starts at that time.
 *
 * <p>The shards of a process adopt each other's deadlines. An idle process therefore wakes up no
 * more often with many shards than with one.
 */
public final class Timers {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final List<TimerSpec> specs;
  private final long[] due;
  private final RandomGenerator random;

  /** For each timer, the latest deadline that any shard of the process has drawn. */
  private final long[] drawn;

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
      due[i] = draw(this.specs.get(i), now);
    }
    drawn = due.clone();
  }

  private Timers(Timers other) {
    specs = other.specs;
    random = other.random;
    drawn = other.drawn;
    due = other.due.clone();
  }

  /** Returns timers for another shard of the same process, with the same deadlines. */
  public Timers forAnotherShard() {
    return new Timers(this);
  }

  private long draw(TimerSpec spec, long now) {
    long jitter = random.nextLong(spec.jitterMillis() * NANOS_PER_MILLI + 1);
    return now + spec.periodMillis() * NANOS_PER_MILLI + jitter;
  }

  /** Adopts the deadline of another shard if it is at least half a period away. */
  private long next(int timer, long now) {
    TimerSpec spec = specs.get(timer);
    if (drawn[timer] - now < spec.periodMillis() * NANOS_PER_MILLI / 2) {
      drawn[timer] = draw(spec, now);
    }
    return drawn[timer];
  }

  /** Returns the names of the timers that are due, and starts their next periods. */
  public List<String> take(long now) {
    List<String> taken = new ArrayList<>();
    for (int i = 0; i < due.length; i++) {
      if (due[i] - now <= 0) {
        taken.add(specs.get(i).relation());
        due[i] = next(i, now);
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
