package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.process.MemoryBudget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Partitions replay the batches of a logged gate that they have lost. */
class LoggedGateIT extends NumberingIT {

  private static final long WINDOW_BYTES = MemoryBudget.PROCESS.gateBytes();

  LoggedGateIT() {
    super("keyed-decoupling");
  }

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
      killAll(running);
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
}
