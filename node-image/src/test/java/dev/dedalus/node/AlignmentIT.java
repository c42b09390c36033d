package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.transfer.ReplicaPositions;
import dev.dedalus.plan.Plan;
import dev.dedalus.replicas.ReplicaAlignment;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.transfer.BackupFile;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recorded plan brings the replicas of a backup to one position, or the restore is refused. */
@Timeout(600)
class AlignmentIT {
  @TempDir private Path directory = Path.of("");

  /** Takes a backup of all nodes, one of which has only the first 10 of some commands. */
  private BackupFile backupWithLag(Plan plan, String lagging, int commands) throws Exception {
    MemoryNetwork network = MemoryNetwork.logged(plan.placement(), 1);
    MemoryClients clients = new MemoryClients(plan.placement(), network, 8);
    while (!network.isReady()) {
      network.round();
    }
    clients.await(10);
    network.freeze(lagging);
    clients.await(commands);
    return backup(plan, network);
  }

  private BackupFile backup(Plan plan, MemoryNetwork network) throws IOException {
    Path file = directory.resolve("lagging.backup");
    try (BackupSources sources = new BackupSources(plan)) {
      for (Map.Entry<String, MemoryWal> log : network.logs().entrySet()) {
        sources.serve(log.getKey(), log.getValue());
      }
      var _ = sources.take(file);
    }
    return BackupFile.open(file);
  }

  @Test
  void aLaggingReplicaCatchesUpFromTheLog() throws Exception {
    requireAlignment(50);
  }

  /** The larger lag exceeds the retention. No router takes the replies of the smaller one. */
  @ParameterizedTest
  @ValueSource(ints = {25_000, 120_000})
  @Tag("slow-storage")
  void aReplicaCatchesUpFromFarBehind(int commands) throws Exception {
    requireAlignment(commands);
  }

  private void requireAlignment(int commands) throws Exception {
    Plan plan = LibraryPlans.written("kv");
    List<ReplicatedLog> logs = ReplicatedLog.of(plan.program());
    try (BackupFile backup = backupWithLag(plan, "replica-1-0", commands);
        BackupFile aligned =
            BackupFile.open(new ReplicaAlignment(plan, logs).run(backup, directory))) {
      assertTrue(
          ReplicaPositions.obstacleIn(backup, logs)
              .orElseThrow()
              .startsWith("replica[1] is at log position"));
      assertNotEquals(keys(backup, "replica-0-0"), keys(backup, "replica-1-0"));
      assertEquals(keys(aligned, "replica-0-0"), keys(aligned, "replica-1-0"));
      assertFalse(keys(aligned, "replica-1-0").isEmpty());
    }
  }

  private static List<Row> keys(BackupFile backup, String node) throws IOException {
    return Objects.requireNonNull(backup.log(node).rows().get("data")).stream()
        .filter(row -> row.get(3).equals(Value.of(true)))
        .toList();
  }

  @Test
  void replicasThatNeverAgreeAreRefused() throws Exception {
    Plan plan =
        LibraryPlans.written(
            LibraryPlans.program(
                "stuck",
                """
                program stuck;
                request put(id: int) to all copy;
                component copy[2] {
                  log position at;
                  table at(index: int) init (0) keep max(index);
                  at(i) :- self(me), ordinal(me, i).
                  at(0) :- put(_, _).
                }
                """));
    MemoryNetwork network = MemoryNetwork.logged(plan.placement(), 1);
    network.round();
    ReplicaAlignment alignment =
        new ReplicaAlignment(plan, ReplicatedLog.of(plan.program()), Duration.ZERO);
    try (BackupFile backup = backup(plan, network)) {
      String refusal =
          String.valueOf(
              assertThrows(IOException.class, () -> alignment.run(backup, directory)).getMessage());
      assertTrue(
          refusal.contains(
              "copy[0] is at log position 0, and another replica has reached 1. Start the data"),
          refusal);
    }
  }
}
