package dev.dedalus.transfer;

import static dev.dedalus.transfer.ShardedStore.TEXT;
import static dev.dedalus.transfer.ShardedStore.UNDECLARED;
import static dev.dedalus.transfer.ShardedStore.placement;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.transfer.DueRowsException;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Live migrations, backups and restores of shards, over the state transfer protocol. */
@Timeout(300)
class ShardTransferIT {
  private static final int CHANGES = 400;

  /** So few that deltas delete many rows, and that several sources have the same row. */
  private static final int KEYS = 200;

  /** A backup of format 2. It must never be regenerated. */
  private static final Path STORED =
      Path.of("src/test/resources/dev/dedalus/transfer/store-2.backup");

  @TempDir private Path scratch = Path.of("");
  @TempDir private Path directory = Path.of("");
  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void stop() throws IOException {
    nodes.close();
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 8, 3", "1, 2, 4, 2", "8, 3, 16, 2", "4, 3, 4, 1", "1, 3, 1, 1"})
  void everyShardFollowsItsAncestor(int shards, int partitions, int newShards, int newPartitions)
      throws Exception {
    Placement from = placement(shards == 1 ? UNDECLARED : TEXT, shards, partitions);
    Placement to = placement(TEXT, newShards, newPartitions);
    SourceNodes sources = new SourceNodes(from, scratch).change(CHANGES, KEYS);

    try (PreCopyTransfer transfer =
        new PreCopyTransfer(coordinator(to), Optional.empty(), List.of())) {
      transfer.begin(sources.nodes(), nodes.serve(sources));
      for (int pass = 0; pass < 2; pass++) {
        var _ = sources.change(CHANGES, KEYS);
        transfer.transferDelta();
      }
      transfer.release();
    }

    nodes.awaitTargets();
    sources.assertTransferred(to, directory);
  }

  /** With one key, the table that a single row replaces is often empty. */
  @ParameterizedTest
  @CsvSource({"1, 1, 8, 3, 200", "1, 2, 4, 2, 1", "16, 3, 32, 2, 1"})
  void deltasAreConverted(int shards, int partitions, int newShards, int newPartitions, int keys)
      throws Exception {
    Placement from = placement(shards == 1 ? UNDECLARED : TEXT, shards, partitions);
    Placement to = placement(ShardedStore.CONVERTED, newShards, newPartitions);
    SourceNodes sources = new SourceNodes(from, scratch).change(CHANGES, keys);

    try (PreCopyTransfer transfer =
        new PreCopyTransfer(
            coordinator(to, ShardedStore.conversion(from, to)), Optional.empty(), List.of())) {
      transfer.begin(sources.nodes(), nodes.serve(sources));
      for (int pass = 0; pass < 4; pass++) {
        var _ = sources.change(CHANGES, keys);
        transfer.transferDelta();
      }
      transfer.release();
    }

    nodes.awaitTargets();
    sources.assertConverted(to, directory);
  }

  @Test
  void aRowThatBecomesDueIsAlsoRefusedAfterTheBulkCopy() throws Exception {
    SourceNodes sources = new SourceNodes(placement(TEXT, 2, 1), scratch);
    for (String node : sources.nodes().keySet()) {
      sources.node(node).insert(Row.of(Value.of(Long.MAX_VALUE), Value.of(0)));
    }
    Conversion conversion =
        new Conversion(
            Set.of(),
            new TreeMap<>(),
            Optional.empty(),
            false,
            List.of(new Conversion.Deadline("replica.data", "value", -1)));
    try (PreCopyTransfer transfer =
        new PreCopyTransfer(
            coordinator(placement(TEXT, 4, 2), conversion), Optional.empty(), List.of())) {
      transfer.begin(sources.nodes(), nodes.serve(sources));
      var _ = sources.change(CHANGES, KEYS);
      assertTrue(
          assertThrows(DueRowsException.class, transfer::transferDelta)
              .toString()
              .contains("at least"));
    }
  }

  @Test
  void aStoredBackupIsConverted() throws Exception {
    Placement to = placement(ShardedStore.CONVERTED, 8, 2);

    try (BackupFile backup = BackupFile.open(STORED)) {
      Conversion conversion = backup.archive().program().conversionTo(to.program(), List.of());
      var _ = coordinator(to, conversion).run(backup, new LoopbackNodes.Unrecorded());
    }

    nodes.awaitTargets();
    new SourceNodes(placement(TEXT, 4, 3), scratch)
        .change(CHANGES, KEYS)
        .assertConverted(to, directory);
  }

  @Test
  void aBackupRestoresIntoMoreShards() throws Exception {
    CheckedProgram program = ShardedStore.program(TEXT);
    List<Step> steps = List.of(Step.sharding(4), Step.shardPartitioning("replica", 3));
    Plan plan =
        ((PlanResult.Planned)
                Planner.follow(program, Workload.equalShares(program), Goals.NONE, steps))
            .plan();
    SourceNodes sources = new SourceNodes(plan.placement(), scratch).change(CHANGES, KEYS);
    Path file = scratch.resolve("store.backup");
    var _ =
        new BackupWriter("store", plan, nodes.serve(sources))
            .take(BackupWriter.Coverage.AVAILABLE_NODES, Backup.to(file));
    if (Boolean.getBoolean("accept") && !Files.exists(STORED)) {
      Files.copy(file, STORED);
    }
    Placement to = placement(TEXT, 8, 2);

    try (BackupFile backup = BackupFile.open(file)) {
      assertEquals(ShardScheme.of(plan.placement()), backup.contents().sharding());
      assertEquals(to.nodes().size(), coordinator(to).run(backup, new LoopbackNodes.Unrecorded()));
    }

    nodes.awaitTargets();
    sources.assertTransferred(to, directory);
  }

  /** The random rows have a fixed seed, so the model knows the content of the stored file. */
  @Test
  void aStoredBackupOfFormat2Restores() throws IOException {
    Placement to = placement(TEXT, 16, 1);

    try (BackupFile backup = BackupFile.open(STORED)) {
      assertTrue(new String(backup.contents().write(), UTF_8).contains("\"format\" : 2"));
      new OfflineRestore(backup, to, "after", Conversion.NONE).write(directory);
    }

    new SourceNodes(placement(TEXT, 4, 3), scratch)
        .change(CHANGES, KEYS)
        .assertTransferred(to, directory);
  }

  private RestoreCoordinator coordinator(Placement to) throws IOException {
    return coordinator(to, Conversion.NONE);
  }

  private RestoreCoordinator coordinator(Placement to, Conversion conversion) throws IOException {
    return new RestoreCoordinator(
        LoopbackNodes.ID, Backup.hosts(to), nodes.targets(to, directory), conversion);
  }
}
