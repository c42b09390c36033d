package dev.dedalus.timer;

import dev.dedalus.evaluate.ClockReading;
import java.util.concurrent.TimeUnit;

/** A node's source of time. */
@FunctionalInterface
public interface Clock {
  /** The system's monotonic clock. */
  Clock SYSTEM = System::nanoTime;

  /** Returns the nanoseconds since an arbitrary origin. The value never decreases. */
  long nanos();

  /** Returns the row of {@code self::clock}. */
  default ClockReading read() {
    return new ClockReading(System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(nanos()));
  }
}
