package dev.dedalus.cli.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.process.PortAnnouncement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node or router in its own {@link MemoryGroup}. It restarts only on request, on the same ports.
 */
final class Pod implements AutoCloseable {
  private final MemoryGroup memory = new MemoryGroup();
  private final String name;
  private final ProcessBuilder command;
  private final Path log;
  private Process process;
  private boolean stopped;
  private @Nullable PortAnnouncement ports;

  /** Starts the process. */
  Pod(String name, List<String> java, Map<String, String> environment, Path log)
      throws IOException {
    this.name = name;
    this.log = log;
    command = new ProcessBuilder(new ArrayList<>(memory.launcher()));
    command.command().addAll(java);
    command.environment().putAll(environment);
    command
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    process = command.start();
  }

  String name() {
    return name;
  }

  Optional<PortAnnouncement> announcement() {
    return output().stream().flatMap(line -> PortAnnouncement.read(line).stream()).findFirst();
  }

  /** Records the ports that the process has announced. */
  void recordPorts() {
    ports = announcement().orElseThrow();
  }

  PortAnnouncement ports() {
    return Objects.requireNonNull(ports);
  }

  void kill() {
    stopped = true;
    process.destroyForcibly().onExit().join();
  }

  void start() throws IOException {
    process = command.start();
    stopped = false;
  }

  /** Describes the process's exit, unless it still runs or the test has killed it. */
  Optional<String> unaskedExit() {
    if (stopped || process.isAlive()) {
      return Optional.empty();
    }
    List<String> lines = output();
    String cause =
        process.exitValue() == 137
            ? "SIGKILL, as at the memory limit"
            : lines.isEmpty() ? "no output" : lines.getLast();
    return Optional.of("%s exited with status %d (%s)".formatted(name, process.exitValue(), cause));
  }

  Readiness readiness() {
    return Readiness.ask(ports().health());
  }

  /** Returns the metrics, which are empty if the process does not answer. */
  MetricsText metrics() {
    return MetricsText.ask(ports().health(), 10_000);
  }

  /** Returns the most resident memory that the current process has had, or 0 after its exit. */
  long peakMebibytes() {
    try {
      return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
          .filter(line -> line.startsWith("VmHWM"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
          .sum();
    } catch (IOException exited) {
      return 0;
    }
  }

  private List<String> output() {
    try {
      return new String(Files.readAllBytes(log), UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    kill();
    memory.close();
  }
}
