package dev.dedalus.health;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Sends heartbeats from within a long step, during which the program's own timers cannot fire. A
 * step that is stuck in a function reports no progress, and so sends none.
 */
public final class StepHeartbeat {
  static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** After this time, the peers should rather replace the node. */
  static final long STEP_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  private final Runnable send;
  private final LongSupplier nanoClock;
  private long startNanos;
  private long sentNanos;

  public StepHeartbeat(Runnable send, LongSupplier nanoClock) {
    this.send = send;
    this.nanoClock = nanoClock;
  }

  /** Handles a report of progress. The reports of each step are numbered from 0. */
  public void progress(long number) {
    long now = nanoClock.getAsLong();
    if (number == 0) {
      startNanos = now;
      sentNanos = now;
    } else if (now - sentNanos >= PERIOD_NANOS && now - startNanos <= STEP_NANOS_MAX) {
      sentNanos = now;
      send.run();
    }
  }
}
