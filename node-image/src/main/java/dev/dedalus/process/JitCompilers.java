package dev.dedalus.process;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** The JIT compilers of this JVM. */
public final class JitCompilers {
  private static final Duration POLL = Duration.ofMillis(400);

  /** The compilers count as idle if they work less than this between two polls. */
  private static final long BUSY_MILLIS = 20;

  private JitCompilers() {}

  /** Waits until the compilers have worked off their queues, or for the given time at most. */
  public static void awaitIdle(Duration limit) {
    CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
    if (compilers == null || !compilers.isCompilationTimeMonitoringSupported()) {
      return;
    }
    for (long polls = limit.dividedBy(POLL); polls > 0; polls--) {
      long before = compilers.getTotalCompilationTime();
      LockSupport.parkNanos(POLL.toNanos());
      if (compilers.getTotalCompilationTime() - before < BUSY_MILLIS) {
        return;
      }
    }
  }
}
