package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.engine.CompiledNode;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.WalSettings;
import dev.dedalus.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How long a node takes from opening its log to the end of its first step, by the number of rows
 * that it keeps: where they are in a snapshot, and where they are in log files alone.
 */
class StartBenchmark {
  private static final String STORE =
      """
      program store;
      request put(id: int, key: int, value: int) -> stored;
      reply stored(id: int);
      component store keeps data {
        table data(key: int, value: int);
        data(k, v) :- put(_, _, k, v).
        stored@c(id) :~ put(c, id, _, _).
      }
      """;
  private static final int ROWS_MAX = Integer.getInteger("rows", 10_000_000);
  private static final int AT_ONCE = 1_000;

  private final Placement placement = Placement.asWritten(LibraryPlans.program("store", STORE));
  private final PhysicalNode node = placement.nodes().getFirst();
  private final WalSchema kept = WalSchema.of(placement, node, "");

  @TempDir private Path temporary = Path.of("");

  @Test
  void startsByTheNumberOfRows() throws Exception {
    StringBuilder table = new StringBuilder("rows, ms with a snapshot, ms without\n");
    for (int rows = AT_ONCE; rows <= ROWS_MAX; rows *= 10) {
      Path merged = temporary.resolve("merged-" + rows);
      write(merged, rows, Runnable::run);
      Path logs = temporary.resolve("logs-" + rows);
      write(logs, rows, later -> {});
      start(merged, rows);
      table.append(
          String.format(
              Locale.ROOT, "%,d %,d %,d%n", rows, start(merged, rows), start(logs, rows)));
    }
    System.err.println(table);
  }

  private WriteAheadLog open(Path folder, Executor others) throws IOException {
    return new WriteAheadLog(
        DirectoryDisk.take(folder),
        kept.owner(),
        new WalSettings(
            WalSettings.FILE_BYTES,
            noRoom -> {
              throw noRoom;
            },
            others,
            System.err::println));
  }

  private void write(Path folder, int rows, Executor others) throws IOException {
    try (WriteAheadLog log = open(folder, others)) {
      ChangeBuffer changes = new ChangeBuffer();
      for (int row = 0; row < rows; row++) {
        changes.begin(0, true).writeLongLE(row).writeLongLE(row);
        changes.end();
        if (row % AT_ONCE == AT_ONCE - 1) {
          log.write(changes, 1);
        }
      }
    }
  }

  /** Returns milliseconds. */
  private long start(Path folder, int rows) throws Exception {
    long from = System.nanoTime();
    ChangeBuffer changes = new ChangeBuffer();
    CompiledNode steps = CompiledNode.of(placement, node, StepSettings.STANDARD.withIncarnation(2));
    try (WriteAheadLog log = open(folder, later -> {})) {
      log.restore(steps.keep(kept.relations(), 0, changes));
    }
    steps.step(List.of(), StepBatch.EMPTY, 1);
    assertEquals(Map.of("data", (long) rows), steps.carriedCounts());
    return (System.nanoTime() - from) / 1_000_000;
  }
}
