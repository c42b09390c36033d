package dev.dedalus.cli.running;

import dev.dedalus.admin.plan.RecordedProgram;
import dev.dedalus.admin.transfer.ReplicaPositions;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.replicas.ReplicaAlignment;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.transfer.BackupFile;
import dev.dedalus.transfer.StoppedNodeState;
import dev.dedalus.transfer.StoredState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prepares stored data for another program. If its replicas are at different log positions, the
 * result is a temporary copy in which they are not.
 */
public final class AlignedCopy implements AutoCloseable {
  private final TemporaryDirectory scratch;
  private final Terminal terminal;
  private Optional<BackupFile> copy = Optional.empty();

  /** Takes over a directory, which need not exist. */
  public AlignedCopy(TemporaryDirectory scratch, Terminal terminal) {
    this.scratch = scratch;
    this.terminal = terminal;
  }

  /** Returns the backup from which a program may start. */
  public BackupFile of(BackupFile backup, CheckedProgram next) throws IOException {
    RecordedProgram recorded = backup.archive().program();
    recorded.changeTo(next).ifPresent(change -> warn(change, terminal));
    List<ReplicatedLog> logs = recorded.logsBefore(next);
    Optional<String> obstacle = ReplicaPositions.obstacleIn(backup, logs);
    return obstacle.isEmpty()
        ? backup
        : align(new ReplicaAlignment(backup.archive().plan(), logs), backup, obstacle.get());
  }

  /** Returns the state of a plan's stopped nodes from which a program may start. */
  StoredState of(Plan recorded, Path wals, CheckedProgram next) throws IOException {
    RuleChange change = new RuleChange(recorded.program(), next);
    warn(change, terminal);
    StoppedNodeState state = new StoppedNodeState(recorded, wals);
    Optional<String> obstacle = ReplicaPositions.obstacleIn(state, change.logs());
    return obstacle.isEmpty()
        ? state
        : align(new ReplicaAlignment(recorded, change.logs()), state, obstacle.get());
  }

  /** Warns if a change concerns replicas that cannot be aligned, or affects tables unexpectedly. */
  public static void warn(RuleChange change, Terminal terminal) {
    SchemaChange tables =
        SchemaChange.between(
            DurableSchema.of(Placement.asWritten(change.before())),
            DurableSchema.of(Placement.asWritten(change.after())));
    Stream.concat(change.warning().stream(), tables.warnings().stream())
        .forEach(warning -> terminal.errors().println("warning: " + warning));
  }

  private BackupFile align(ReplicaAlignment alignment, StoredState state, String obstacle)
      throws IOException {
    terminal
        .errors()
        .println(
            "the program has changed, and "
                + obstacle
                + "; running the recorded program until the replicas agree");
    copy = Optional.of(BackupFile.open(alignment.run(state, scratch.path())));
    return copy.get();
  }

  /** Deletes the copy. */
  @Override
  public void close() throws IOException {
    try (scratch) {
      if (copy.isPresent()) {
        copy.get().close();
      }
    }
  }
}
