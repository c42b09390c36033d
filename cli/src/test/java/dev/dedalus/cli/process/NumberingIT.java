package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A counter before a gate has no hole and no repeat, whatever happens to the processes. */
@Timeout(900)
abstract class NumberingIT {
  static final String NAME = "numbering";

  static final String PROGRAM = "node-image/src/test/resources/dev/dedalus/node/numbering.ded";

  static final String SEQUENCER = "sequencer-0-0";

  static final String PARTITION = "store-0-1";

  static final List<String> NODES = List.of(SEQUENCER, "store-0-0", PARTITION);

  @TempDir Path temporary = Path.of("");

  @TempDir Path work = Path.of("");

  static boolean isAnswered(Running running) {
    return IntStream.range(0, 8)
        .allMatch(key ->
            running.status(
                    "/v1/requests/get?timeout=1s", "application/json", "{\"key\":" + key + "}")
                == 200);
  }

  private final String rewrite;

  NumberingIT(String rewrite) {
    this.rewrite = rewrite;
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

  void continueFrom(Map<Long, Long> events, Running started) throws Exception {
    try (Running running = started;
        NumberingLoad load = new NumberingLoad(running)) {
      long number = load.add(1).get();
      assertTrue(number > Collections.max(events.keySet()));
      assertEquals(number, load.last(2).get());
      NumberingLoad.requireStored(events, temporary, NAME);
    }
  }

  Path data() {
    return work.resolve("data");
  }

  Running start(int partitions) throws IOException {
    return Running.start(temporary, arguments(partitions));
  }

  String[] arguments(int partitions, String... first) throws IOException {
    return Stream.of(List.of(first), List.of("--data", data().toString()), plan(partitions))
        .flatMap(List::stream)
        .toArray(String[]::new);
  }

  /** The arguments for some partitions behind the gate, or for the unoptimized program with 0. */
  private List<String> plan(int partitions) throws IOException {
    String steps =
        """
        [{"rewrite": "%s", "component": "store", "into": "sequencer", "rules": [%s]%s},
         {"rewrite": "co-hash-partitioning", "component": "store", "partitions": %d}]
        """
            .formatted(
                rewrite,
                movedRules()
                    .mapToObj(rule -> "\"r" + rule + "\"")
                    .collect(Collectors.joining(", ")),
                links(),
                partitions);
    Path file = Files.writeString(work.resolve("steps.json"), steps);
    return partitions == 0
        ? List.of("--base", program())
        : List.of("--steps", file.toString(), program());
  }

  String program() throws IOException {
    return PROGRAM;
  }

  IntStream movedRules() {
    return IntStream.rangeClosed(1, 13);
  }

  /** Further fields of the decoupling step, after a comma. */
  String links() {
    return "";
  }

  static double metric(Running running, String name) {
    try {
      return running.metric(SEQUENCER, name);
    } catch (Exception unreachable) {
      throw new AssertionError(unreachable);
    }
  }

  static void killAll(Running running) throws Exception {
    CliProcess.signal("KILL", running.command().pid());
    for (long pid : running.pids()) {
      ProcessHandle.of(pid)
          .ifPresent(process -> {
            process.destroyForcibly();
            process.onExit().join();
          });
    }
  }
}
