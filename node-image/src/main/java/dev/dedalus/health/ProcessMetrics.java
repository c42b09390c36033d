package dev.dedalus.health;

import com.sun.management.OperatingSystemMXBean;
import dev.dedalus.process.JitCompilers;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Start, CPU time and memory of this process, read when asked. */
public final class ProcessMetrics {
  private static final Path STATUS = Path.of("/proc/self/status");

  private ProcessMetrics() {}

  /** Registers the metrics. */
  public static void register(MeterRegistry registry) {
    Metric.PROCESS_START_SECONDS.gauge(registry, ProcessMetrics::startSeconds);
    Metric.PROCESS_CPU_SECONDS.count(registry, ProcessMetrics::cpuSeconds);
    Metric.PROCESS_COMPILE_SECONDS.count(registry, ProcessMetrics::compileSeconds);
    Metric.PROCESS_ALLOCATED_BYTES.count(registry, ProcessMetrics::allocatedBytes);
    Metric.PROCESS_COLLECTIONS.count(registry, ProcessMetrics::collections);
    Metric.PROCESS_RESIDENT_BYTES.gauge(registry, ProcessMetrics::residentBytes);
  }

  /**
   * Registers the CPU time of the threads that do the work. It says what a request costs even
   * before a process is warm, while the JVM's threads still compile.
   */
  public static void registerWork(MeterRegistry registry, List<Thread> working) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    List<Long> ids = working.stream().map(Thread::threadId).toList();
    Metric.WORK_SECONDS.count(
        registry,
        () ->
            ids.stream().mapToLong(threads::getThreadCpuTime).filter(nanos -> nanos > 0).sum()
                / (double) TimeUnit.SECONDS.toNanos(1));
  }

  private static double startSeconds() {
    return (double) ManagementFactory.getRuntimeMXBean().getStartTime()
        / TimeUnit.SECONDS.toMillis(1);
  }

  /** User and system time of all threads. */
  static double cpuSeconds() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
        ? (double) system.getProcessCpuTime() / TimeUnit.SECONDS.toNanos(1)
        : Double.NaN;
  }

  private static double compileSeconds() {
    return (double) JitCompilers.workMillis() / TimeUnit.SECONDS.toMillis(1);
  }

  private static double allocatedBytes() {
    return ManagementFactory.getThreadMXBean() instanceof com.sun.management.ThreadMXBean threads
        ? (double) threads.getTotalThreadAllocatedBytes()
        : Double.NaN;
  }

  private static double collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToDouble(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }

  /** Resident memory; not a number where {@code /proc} does not tell. */
  static double residentBytes() {
    try {
      return Files.readAllLines(STATUS).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToDouble(line -> 1024 * Double.parseDouble(line.replaceAll("[^0-9]", "")))
          .findFirst()
          .orElse(Double.NaN);
    } catch (IOException unreadable) {
      return Double.NaN;
    }
  }
}
