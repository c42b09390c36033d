package dev.dedalus.replicas;

import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.admin.transfer.ReplicaPositions;
import dev.dedalus.node.EmbeddedNodes;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Plan;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.BackupFile;
import dev.dedalus.transfer.OfflineRestore;
import dev.dedalus.transfer.StoredState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Brings stored replicas to one log position, by running the plan that wrote them on a copy of
 * their data. The original is only read.
 *
 * @param recorded the plan that wrote the data
 * @param patience how long the plan may run
 */
public record ReplicaAlignment(Plan recorded, List<ReplicatedLog> logs, Duration patience) {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  public ReplicaAlignment {
    logs = List.copyOf(logs);
  }

  /** Prepares an alignment that gives up after ten minutes. */
  public ReplicaAlignment(Plan recorded, List<ReplicatedLog> logs) {
    this(recorded, logs, PATIENCE);
  }

  /**
   * Returns a backup of all nodes from which other rules may continue.
   *
   * @param scratch a directory for the copy and the result, which the caller deletes
   * @throws IOException if the replicas do not reach one position; the message says what to do
   */
  public Path run(StoredState state, Path scratch) throws IOException {
    Path wals = scratch.resolve("nodes");
    Path result = scratch.resolve("aligned.backup");
    Plan loaded = SecretFiles.load(recorded, System.getenv());
    new OfflineRestore(state, loaded.placement(), loaded.nodesHash(), Conversion.NONE).write(wals);
    try (EmbeddedNodes nodes = EmbeddedNodes.start(loaded, wals)) {
      long from = System.nanoTime();
      for (long pause = FIRST_PAUSE_NANOS; ; pause = Math.min(pause * 3 / 2, PAUSE_NANOS_MAX)) {
        LockSupport.parkNanos(pause);
        Optional<String> failure = nodes.failure();
        Optional<String> obstacle = failure.isPresent() ? failure : attempt(nodes, result);
        if (obstacle.isEmpty()) {
          return result;
        }
        Duration elapsed = Duration.ofNanos(System.nanoTime() - from);
        if (failure.isPresent()
            || elapsed.compareTo(patience) > 0
            || Thread.currentThread().isInterrupted()) {
          throw new IOException(
              ("the program cannot change, because after %d s under the recorded program %s. Start"
                      + " the data with its recorded program, repair that node, and then change the"
                      + " program; see docs/operate/replicas.md")
                  .formatted(elapsed.toSeconds(), obstacle.get()));
        }
      }
    }
  }

  /** Takes a backup, and returns why it cannot be used. */
  private Optional<String> attempt(EmbeddedNodes nodes, Path file) throws IOException {
    try {
      var _ =
          new BackupWriter(recorded.program().source().name(), recorded, nodes.endpoints())
              .take(BackupWriter.Coverage.ALL_NODES, Backup.to(file));
    } catch (IOException unavailable) {
      // A node that loads its rows does not pause in time, and one that recovers refuses the copy.
      return Optional.of(Causes.describe(unavailable));
    }
    try (BackupFile backup = BackupFile.open(file)) {
      return ReplicaPositions.obstacleIn(backup, logs);
    }
  }
}
