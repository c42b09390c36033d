package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Load;
import dev.dedalus.process.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A store scales, changes its rules and rolls a cutover back while clients that never retry use it.
 * No request may fail, and every key is read back. The test prints the timeline and the longest
 * wait of each change, which docs/reference/performance.md quotes.
 *
 * <p>The properties are {@code -Dpause.program=raft}, {@code -Dpause.keys=2000}, and {@code
 * -Dpause.changes=4,7,4,rules,rollback}, in which a number is {@code maxPods}. With {@code
 * -Dpause.launcher=FILE}, that packaged {@code dedalus} command runs the store.
 */
@Tag("slow-kills")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class SeamlessMigrationIT {
  private static final String PROGRAM = System.getProperty("pause.program", "raft");
  private static final int KEYS = Integer.getInteger("pause.keys", 2_000);
  private static final String LAUNCHER = System.getProperty("pause.launcher", "");
  private static final List<String> CHANGES =
      List.of(System.getProperty("pause.changes", "4,7,4,rules,rollback").split(",", -1));

  private static final int CLIENTS = 8;

  /** Each client waits this long before a request, so that the load leaves CPU time free. */
  private static final Duration THINK_TIME = Duration.ofMillis(20);

  private static final int BULK_OUTSTANDING = 2_000;
  private static final int ANSWERS = 400;
  private static final Duration MIGRATION_MAX = Duration.ofMinutes(30);

  @TempDir private Path temporary = Path.of("");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder = Path.of("");

  private int pods = Integer.parseInt(CHANGES.getFirst());
  private int retention = 8;

  @Test
  void noRequestFails() throws Exception {
    String data = folder.resolve("data").toString();
    try (Running running =
            Running.of(start("run", "--output", "json", "--data", data, manifest()), temporary);
        StrictClients strict = new StrictClients(running.router());
        KnownKeysWorkload keys = new KnownKeysWorkload(running.router(), KEYS)) {
      keys.putAll(BULK_OUTSTANDING);
      for (String change : CHANGES.subList(1, CHANGES.size())) {
        try (Load clients = keys.start(CLIENTS, thinking(strict))) {
          clients.awaitAnswers(ANSWERS);
          var _ = clients.takeWaits();
          String outcome = change.equals("rollback") ? rollBack(running) : apply(running, change);
          clients.awaitAnswers(ANSWERS);
          System.out.printf(
              "%s with %,d keys, %s: %s%n%s%n",
              PROGRAM, KEYS, change, clients.takeWaits(), outcome);
        }
      }
      keys.checkAll(BULK_OUTSTANDING);
    }
  }

  private static RegisterWorkload.Store thinking(RegisterWorkload.Store store) {
    return (client, operation, fields) -> {
      LockSupport.parkNanos(THINK_TIME.toNanos());
      return store.ask(client, operation, fields);
    };
  }

  private String apply(Running running, String change) throws Exception {
    if (change.equals("rules")) {
      retention++;
    } else {
      pods = Integer.parseInt(change);
    }
    try (CliProcess apply = start("apply", manifest())) {
      assertEquals(0, apply.status(MIGRATION_MAX), apply + running.command().errors());
      assertTrue(apply.out().contains("pause: Holding "), apply::out);
      return apply.out().substring(apply.out().indexOf("preparation: "));
    }
  }

  /** The commit fails, because a directory has the name of its temporary file. */
  private String rollBack(Running running) throws Exception {
    Path obstacle = Files.createDirectories(folder.resolve("data/plan.json.new/obstacle"));
    retention++;
    try (CliProcess apply = start("apply", manifest())) {
      assertEquals(ExitStatus.FAILED, apply.status(MIGRATION_MAX), apply::toString);
    }
    retention--;
    Files.delete(obstacle);
    String errors = running.command().errors();
    assertTrue(errors.contains("the old plan continues") && errors.contains(".new"), errors);
    return "rolled back";
  }

  private CliProcess start(String... arguments) throws IOException {
    if (LAUNCHER.isEmpty()) {
      return CliProcess.start(temporary, arguments);
    }
    List<String> command = new ArrayList<>(List.of(LAUNCHER));
    command.addAll(List.of(arguments));
    return CliProcess.startOtherBuild(temporary, command);
  }

  private String manifest() throws IOException {
    String text =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: store}
        spec:
          program: {library: %s}
          parameters: {retention: %d}
          workload: {transport: Binary}
          goals: {maxPods: %d}
        """
            .formatted(PROGRAM, retention, pods);
    return Files.writeString(folder.resolve("store.yaml"), text).toString();
  }
}
