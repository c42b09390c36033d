package dev.dedalus.health;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A log for events that another host can cause at any rate. In each period of ten seconds, it
 * writes the first message of each key, for at most {@link #KEYS_MAX} keys. Thread-safe.
 */
public final class RateLimitedLog {
  /** The maximum number of messages per period. */
  static final int KEYS_MAX = 20;

  static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Consumer<String> log;
  private final LongSupplier nanoClock;
  private final Map<String, Long> loggedAtNanos = new HashMap<>();
  private long suppressed;

  public RateLimitedLog(Consumer<String> log, LongSupplier nanoClock) {
    this.log = log;
    this.nanoClock = nanoClock;
  }

  /** Writes a message unless the limit forbids it. The next message counts the suppressed ones. */
  public synchronized void log(String key, String message) {
    long now = nanoClock.getAsLong();
    loggedAtNanos.values().removeIf(at -> now - at >= PERIOD_NANOS);
    if (loggedAtNanos.size() >= KEYS_MAX || loggedAtNanos.putIfAbsent(key, now) != null) {
      suppressed++;
      return;
    }
    log.accept(suppressed == 0 ? message : message + " (" + suppressed + " messages suppressed)");
    suppressed = 0;
  }
}
