package dev.dedalus.process;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The JIT compilers of this JVM. */
public final class JitCompilers {
  private static final Duration POLL = Duration.ofMillis(400);

  /** The compilers count as idle if they work less than this between two polls. */
  private static final long BUSY_MILLIS = 20;

  /** Set to {@code false} for the target of a migration whose pause no client would notice. */
  public static final String WARM_UP_PROPERTY = "dedalus.migration.warmUp";

  private JitCompilers() {}

  /** Returns whether this process should have its code compiled before a migration's cutover. */
  public static boolean wantsWarmUp() {
    return Boolean.parseBoolean(System.getProperty(WARM_UP_PROPERTY, "true"));
  }

  /** Returns the time that all compiler threads have worked; 0 in a JVM that does not compile. */
  public static long workMillis() {
    CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
    return compilers != null && compilers.isCompilationTimeMonitoringSupported()
        ? compilers.getTotalCompilationTime()
        : 0;
  }

  /** Waits until the compilers have worked off their queues, or for the given time at most. */
  public static void awaitIdle(Duration limit) {
    awaitIdle(limit, JitCompilers::workMillis, LockSupport::parkNanos);
  }

  static void awaitIdle(Duration limit, LongSupplier workMillis, LongConsumer sleepNanos) {
    for (long polls = limit.dividedBy(POLL); polls > 0; polls--) {
      long before = workMillis.getAsLong();
      sleepNanos.accept(POLL.toNanos());
      if (workMillis.getAsLong() - before < BUSY_MILLIS) {
        return;
      }
    }
  }
}
