package dev.dedalus.e2e;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records the largest resident set of the processes whose command line ends with some words. The
 * containers of the test cluster are processes of this host.
 */
final class PeakMemory implements AutoCloseable {
  private static final String PEAK = "VmHWM:";

  private final String commandEnd;
  private final AtomicLong peakKiB = new AtomicLong();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  PeakMemory(String commandEnd) {
    this.commandEnd = commandEnd;
    var _ =
        timer.scheduleWithFixedDelay(
            () -> ProcessHandle.allProcesses().forEach(this::sample), 0, 1, TimeUnit.SECONDS);
  }

  private void sample(ProcessHandle process) {
    Path directory = Path.of("/proc", String.valueOf(process.pid()));
    try {
      String command = Files.readString(directory.resolve("cmdline"), StandardCharsets.ISO_8859_1);
      List<String> status =
          command.replace('\0', ' ').strip().endsWith(commandEnd)
              ? Files.readAllLines(directory.resolve("status"))
              : List.of();
      status.stream()
          .filter(line -> line.startsWith(PEAK))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .forEach(kib -> peakKiB.accumulateAndGet(kib, Math::max));
    } catch (IOException exited) {
      // The process has exited since it was listed.
    }
  }

  long mebibytes() {
    return peakKiB.get() / 1024;
  }

  @Override
  public void close() {
    timer.close();
  }
}
