package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.process.MemoryBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A counter before a logged gate has no hole and no repeat, whatever happens to the processes. */
@Timeout(900)
class LoggedGateIT {
  private static final String NAME = "numbering";
  private static final String PROGRAM =
      "node-image/src/test/resources/dev/dedalus/node/numbering.ded";
  private static final String SEQUENCER = "sequencer-0-0";
  private static final String PARTITION = "store-0-1";
  private static final List<String> NODES = List.of(SEQUENCER, "store-0-0", PARTITION);
  private static final long WINDOW_BYTES = MemoryBudget.PROCESS.gateBytes();

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void aPartitionReplaysTheBatchesThatItsCrashHasLost() throws Exception {
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      addWhileAPartitionIsStopped(running, load);
      running.kill(PARTITION);
      assertTrue(running.awaitAgain(PARTITION, 1, "error:").isPresent());
      running.command().await(() -> isAnswered(running), "a reply");
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
      assertTrue(running.metric(PARTITION, "dedalus_gate_batches_replayed_total") > 0);
    }
  }

  /** The upstream node acknowledges events that only its own WAL has. */
  private static void addWhileAPartitionIsStopped(Running running, NumberingLoad load)
      throws Exception {
    var _ = load.last(load.add(0).get() - 1).get();
    running.signal("STOP", List.of(PARTITION));
    for (int key = 0; key < NumberingLoad.KEYS; key++) {
      var _ = load.add(key).get();
    }
  }

  private static boolean isAnswered(Running running) {
    return IntStream.range(0, 8)
        .allMatch(key ->
            running.status(
                    "/v1/requests/get?timeout=1s", "application/json", "{\"key\":" + key + "}")
                == 200);
  }

  @Test
  @Tag("slow-kills")
  void noAcknowledgedEventIsLostWhenProcessesAreKilledUnderLoad() throws Exception {
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      load.start();
      for (List<String> victims :
          List.of(List.of(PARTITION), List.of(SEQUENCER), NODES, List.of("store-0-0"), NODES)) {
        load.awaitProgress(running);
        running.signal("STOP", victims);
        running.signal("KILL", victims);
      }
      load.awaitProgress(running);
      load.stop();
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
    }
  }

  @Test
  @Tag("slow-kills")
  void aStoppedPartitionHoldsTheUpstreamNodeAtItsLimit() throws Exception {
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      running.command().await(() -> isAnswered(running), "a reply");
      running.signal("STOP", List.of(PARTITION));
      double held;
      // The gate can open again when the other partition acknowledges its last batches.
      do {
        fillGate(running, load);
        held = waitingBytes(running);
        // The upstream node still answers the barriers of the other partition.
        var _ =
            CompletableFuture.anyOf(
                    IntStream.range(0, 8).mapToObj(load::last).toArray(CompletableFuture[]::new))
                .get();
      } while (!isHeld(running));
      assertEquals(held, waitingBytes(running), WINDOW_BYTES / 8.0);
      assertTrue(held < WINDOW_BYTES * 1.125, held + " bytes");

      running.signal("CONT", List.of(PARTITION));
      running.command().await(() -> waitingBytes(running) == 0, "an empty gate");
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
    }
  }

  private static void fillGate(Running running, NumberingLoad load) {
    while (!isHeld(running)) {
      CompletableFuture<?> burst = burst(load);
      running.command().await(() -> burst.isDone() || isHeld(running), "a full gate");
    }
  }

  private static boolean isHeld(Running running) {
    return waitingBytes(running) >= WINDOW_BYTES && metric(running, "dedalus_arrivals_waiting") > 0;
  }

  private static CompletableFuture<?> burst(NumberingLoad load) {
    return CompletableFuture.allOf(
        IntStream.range(0, 500)
            .mapToObj(i -> load.add(i % NumberingLoad.KEYS))
            .toArray(CompletableFuture[]::new));
  }

  private static double waitingBytes(Running running) {
    return metric(running, "dedalus_gate_waiting_bytes");
  }

  private static double metric(Running running, String name) {
    try {
      return running.metric(SEQUENCER, name);
    } catch (Exception unreachable) {
      throw new AssertionError(unreachable);
    }
  }

  @Test
  @Tag("slow-storage")
  void migrationsAndBackupsUnderLoadKeepEveryEvent() throws Exception {
    String backup = work.resolve("numbering.backup").toString();
    Map<Long, Long> saved;
    try (Running running = start(0);
        NumberingLoad load = new NumberingLoad(running)) {
      load.start();
      apply(running, load, 2);
      apply(running, load, 3);
      saved = load.acknowledged();
      Outcome taken = InProcess.run(temporary, "backup", NAME, "-o", backup);
      assertEquals(0, taken.status(), taken.errors());
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
      apply(running, load, 0);
      load.stop();
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
    }
    NumberingLoad.requireStored(saved, temporary, backup);
    List<String> restore = new ArrayList<>(List.of("--data", work + "/copy", "--restore", backup));
    restore.addAll(plan(2));
    continueFrom(saved, Running.start(temporary, restore.toArray(String[]::new)));
  }

  private void apply(Running running, NumberingLoad load, int partitions) throws Exception {
    load.awaitProgress(running);
    List<String> arguments = new ArrayList<>(List.of("apply"));
    arguments.addAll(plan(partitions));
    CliProcess applied = CliProcess.run(temporary, arguments.toArray(String[]::new));
    assertEquals(0, applied.status(), applied + running.command().errors());
    load.awaitProgress(running);
  }

  private void continueFrom(Map<Long, Long> events, Running started) throws Exception {
    try (Running running = started;
        NumberingLoad load = new NumberingLoad(running)) {
      long number = load.add(1).get();
      assertTrue(number > Collections.max(events.keySet()));
      assertEquals(number, load.last(2).get());
      NumberingLoad.requireStored(events, temporary, NAME);
    }
  }

  @Test
  @Tag("slow-storage")
  void aStoppedDirectoryIsReplayedBeforeItIsReadOrMigrated() throws Exception {
    Map<Long, Long> events = crashWithBatchesInTheOutbox();
    NumberingLoad.requireStored(events, temporary, data().toString());
    continueFrom(events, start(0));
  }

  private Map<Long, Long> crashWithBatchesInTheOutbox() throws Exception {
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      addWhileAPartitionIsStopped(running, load);
      CliProcess.signal("KILL", running.command().pid());
      for (long pid : running.pids()) {
        ProcessHandle.of(pid)
            .ifPresent(process -> {
              process.destroyForcibly();
              process.onExit().join();
            });
      }
      return load.acknowledged();
    }
  }

  /** Without the files in which peers remember positions, only the gate's numbers show the loss. */
  @Test
  @Tag("slow-storage")
  void aPartitionThatIsBehindTheOutboxHasLostItsDisk() throws Exception {
    Path directory = data().resolve("nodes").resolve(PARTITION);
    var _ = crashWithBatchesInTheOutbox();
    LostDiskIT.copy(directory, work.resolve("old"));
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
      running.command().stop();
      assertEquals(0, running.command().status());
    }
    Files.move(directory, work.resolve("new"));
    Files.move(work.resolve("old"), directory);
    try (Stream<Path> files = Files.walk(data())) {
      for (Path file : files.filter(one -> one.endsWith("peers")).toList()) {
        Files.delete(file);
      }
    }

    Outcome query = InProcess.run(temporary, "query", data().toString(), "events");
    assertTrue(query.errors().contains("do not belong together"), query.errors());
    try (CliProcess run = CliProcess.start(temporary, arguments(2, "run"))) {
      run.awaitError("of its gate, but the upstream node's WAL expects");
    }
    assertEquals(0, InProcess.run(temporary, "log", "accept-loss", data().toString()).status());
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      running.command().await(() -> isAnswered(running), "a reply");
      assertEquals(1, load.add(0).get());
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
    }
  }

  private Path data() {
    return work.resolve("data");
  }

  private Running start(int partitions) throws IOException {
    return Running.start(temporary, arguments(partitions));
  }

  private String[] arguments(int partitions, String... first) throws IOException {
    return Stream.of(List.of(first), List.of("--data", data().toString()), plan(partitions))
        .flatMap(List::stream)
        .toArray(String[]::new);
  }

  /** The arguments for some partitions behind the gate, or for the unoptimized program with 0. */
  private List<String> plan(int partitions) throws IOException {
    String steps =
        """
        [{"rewrite": "keyed-decoupling", "component": "store", "into": "sequencer", "rules": [%s]},
         {"rewrite": "co-hash-partitioning", "component": "store", "partitions": %d}]
        """
            .formatted(
                IntStream.rangeClosed(1, 13)
                    .mapToObj(rule -> "\"r" + rule + "\"")
                    .collect(Collectors.joining(", ")),
                partitions);
    Path file = Files.writeString(work.resolve("steps.json"), steps);
    return partitions == 0
        ? List.of("--base", PROGRAM)
        : List.of("--steps", file.toString(), PROGRAM);
  }
}
