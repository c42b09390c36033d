package dev.dedalus.cli.local;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.process.LossAnnouncement;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.process.RestoreAnnouncement;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One process of the cluster, its output and its announcement. */
final class ChildProcess {
  private final String name;
  private final Path logFile;
  private final ProcessLog log;
  private final Process process;
  private final CompletableFuture<PortAnnouncement> announced = new CompletableFuture<>();
  private final CompletableFuture<Integer> waiting = new CompletableFuture<>();
  private final CompletableFuture<NodeFailure> ended;
  private final Consumer<StorageStatus> losses;
  private volatile boolean awaitsDecision;

  private ChildProcess(
      String name, Path logFile, ProcessLog log, Process process, Consumer<StorageStatus> losses) {
    this.losses = losses;
    this.name = name;
    this.logFile = logFile;
    this.log = log;
    this.process = process;
    // A virtual thread would hold on to a carrier for as long as the pipe is silent.
    Thread reader = Thread.ofPlatform().daemon().name(name + "-output").start(this::readOutput);
    this.ended = process.onExit().thenApply(exited -> describeEnd(reader));
  }

  /**
   * Starts a process whose output, standard error included, goes to a file.
   *
   * @param losses receives the losses of its disk that the process announces
   */
  static ChildProcess start(
      String name, ProcessBuilder command, Path logFile, Consumer<StorageStatus> losses)
      throws IOException {
    ProcessLog log = new ProcessLog(logFile);
    try {
      Process process = command.redirectErrorStream(true).start();
      return new ChildProcess(name, logFile, log, process, losses);
    } catch (IOException e) {
      log.close();
      throw e;
    }
  }

  String name() {
    return name;
  }

  Path logFile() {
    return logFile;
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  /** Completes when the process has announced its ports; never if it ends before. */
  CompletableFuture<PortAnnouncement> announced() {
    return announced;
  }

  /** Completes with the state transfer port, if the process waits for a restore or a migration. */
  CompletableFuture<Integer> waiting() {
    return waiting;
  }

  /** Completes when the process ends, whatever the reason. */
  CompletableFuture<NodeFailure> ended() {
    return ended;
  }

  /** Whether the process has lost its disk and waits for a decision. */
  boolean awaitsDecision() {
    return awaitsDecision;
  }

  /** The end of the output so far. */
  List<String> lastLines() {
    return log.last();
  }

  /** Ends the process at once: closing its input tells it that its parent is gone. */
  void stop() {
    process.destroy();
  }

  /** Only sends the signal, so that the process can shut down gracefully. */
  void drain() {
    var _ = process.toHandle().destroy();
  }

  /**
   * Waits for the end until a deadline, then ends the process by force.
   *
   * @return whether the thread was interrupted meanwhile, which does not end the wait: a process
   *     that is left behind is worse
   */
  boolean awaitEnd(long deadlineNanos) {
    boolean interrupted = false;
    while (true) {
      try {
        long left = Math.max(1, deadlineNanos - System.nanoTime());
        if (!process.waitFor(left, TimeUnit.NANOSECONDS)) {
          var _ = process.destroyForcibly();
          process.waitFor();
        }
        return interrupted;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
  }

  private void readOutput() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        log) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Optional<PortAnnouncement> announcement = PortAnnouncement.read(line);
        RestoreAnnouncement.read(line).ifPresent(waiting::complete);
        Optional<StorageStatus> loss = LossAnnouncement.read(line).map(LossAnnouncement::status);
        if (announcement.isPresent()) {
          announced.complete(announcement.get());
        } else if (loss.isPresent()) {
          losses.accept(loss.get());
          awaitsDecision = loss.get().state() == StorageStatus.State.LOST;
        } else {
          log.add(line);
        }
      }
    } catch (IOException e) {
      log.add("(cannot read further output: " + Causes.describe(e) + ")");
    }
  }

  private NodeFailure describeEnd(Thread reader) {
    try {
      var _ = reader.join(Duration.ofMillis(500));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return new NodeFailure(name, process.exitValue(), logFile, log.last());
  }
}
