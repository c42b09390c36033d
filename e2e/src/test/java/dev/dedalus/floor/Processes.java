package dev.dedalus.floor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Processes whose cost is looked at; they end with this. */
final class Processes implements AutoCloseable {
  private static final int END_SECONDS_MAX = 10;

  private final List<Process> all = new ArrayList<>();
  private final Map<ProcessHandle, Duration> measured = new HashMap<>();

  /** The command of a Java class, with this process' class path. */
  static List<String> java(Class<?> main, Object... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-Xmx64m", "-XX:-UsePerfData"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    for (Object argument : arguments) {
      command.add(argument.toString());
    }
    return command;
  }

  /** Starts one. */
  Process start(List<String> command) throws IOException {
    return start(command, Path.of("."));
  }

  /** Starts one in a working directory. */
  Process start(List<String> command, Path directory) throws IOException {
    Process process = launch(command, directory);
    all.add(process);
    return process;
  }

  /** Starts a process that the caller waits for. */
  static Process launch(List<String> command, Path directory) throws IOException {
    return new ProcessBuilder(command)
        .directory(directory.toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  /** What they cost counts from now on. */
  void measure() {
    measure(all.stream().map(Process::toHandle).toList());
  }

  /** Like {@link #measure()}, for other processes, such as the children of these. */
  void measure(List<ProcessHandle> processes) {
    measured.clear();
    processes.forEach(process -> measured.put(process, time(process)));
  }

  private static Duration time(ProcessHandle process) {
    return process.info().totalCpuDuration().orElseThrow();
  }

  /** Returns the CPU time of each process since the measurement began. */
  DoubleSummaryStatistics cpuMicros() {
    return measured.entrySet().stream()
        .mapToDouble(entry -> time(entry.getKey()).minus(entry.getValue()).toNanos() / 1e3)
        .summaryStatistics();
  }

  /** What they have cost since then. */
  Figures figures(long requests, double seconds, long p50Micros, long p99Micros)
      throws IOException {
    DoubleSummaryStatistics micros = cpuMicros();
    double resident = 0;
    for (ProcessHandle process : measured.keySet()) {
      resident += memoryMiB(process, "Rss");
    }
    return new Figures(
        micros.getMax() / requests,
        micros.getSum() / requests,
        requests / seconds,
        p50Micros,
        p99Micros,
        resident);
  }

  /** The same, with latencies in microseconds. */
  Figures figures(Histogram latency, double seconds) throws IOException {
    return figures(
        latency.getTotalCount(),
        seconds,
        latency.getValueAtPercentile(50),
        latency.getValueAtPercentile(99));
  }

  /**
   * Returns the memory of a process, or 0 on a system other than Linux.
   *
   * @param kind {@code Rss}, or {@code Pss} to divide each shared page among its processes
   */
  static double memoryMiB(ProcessHandle process, String kind) throws IOException {
    Path status = Path.of("/proc", Long.toString(process.pid()), "smaps_rollup");
    if (!Files.exists(status)) {
      return 0;
    }
    return Files.readAllLines(status).stream()
            .filter(line -> line.startsWith(kind + ":"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
            .sum()
        / 1024.0;
  }

  @Override
  public void close() {
    all.forEach(Process::destroy);
    for (Process process : all) {
      try {
        process.onExit().orTimeout(END_SECONDS_MAX, TimeUnit.SECONDS).join();
      } catch (CompletionException late) {
        process.destroyForcibly();
      }
    }
  }
}
