package dev.dedalus.cli.overload;

import java.time.Duration;

/** An instant of the monotonic clock. */
record Deadline(long nanos) {
  static Deadline after(Duration duration) {
    return new Deadline(System.nanoTime() + duration.toNanos());
  }

  Duration remaining() {
    return Duration.ofNanos(nanos - System.nanoTime());
  }

  boolean hasPassed() {
    return !remaining().isPositive();
  }
}
