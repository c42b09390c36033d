package dev.dedalus.cli.local;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Bounds the garbage of a local process. Its heap may grow far beyond that of a pod, and the serial
 * collector would fill all of it before it first collects the old generation.
 */
final class GarbageLimit {
  /** The garbage that is tolerated in addition to the size of the live data. */
  static final long SLACK_BYTES = 96L << 20;

  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final LongSupplier oldBytes;
  private final Runnable collect;
  private long liveBytes;

  GarbageLimit(LongSupplier oldBytes, Runnable collect) {
    this.oldBytes = oldBytes;
    this.collect = collect;
  }

  /** Watches this process from a daemon thread, if it uses the serial collector. */
  static void start() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals("Tenured Gen")) {
        GarbageLimit limit = new GarbageLimit(() -> pool.getUsage().getUsed(), System::gc);
        Thread.ofPlatform().daemon().name("garbage-limit").start(limit::watch);
      }
    }
  }

  private void watch() {
    while (true) {
      LockSupport.parkNanos(PERIOD.toNanos());
      check();
    }
  }

  /** Collects if the old generation has doubled, so growing data causes few collections. */
  void check() {
    if (oldBytes.getAsLong() > 2 * liveBytes + SLACK_BYTES) {
      collect.run();
      liveBytes = oldBytes.getAsLong();
    }
  }
}
