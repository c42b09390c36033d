package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A plan that commit a7cf218 wrote, and that violates the condition {@code first-step}. */
@Timeout(600)
class UnsafeFirstStepsIT {
  private static final Path FILES =
      CliProcess.ROOT.resolve("optimizer/src/test/resources/dev/dedalus");
  private static final String PLAN = FILES + "/plan/unsafe-first-step.json";
  private static final String PROGRAM = FILES + "/testing/first-steps/ages.ded";
  private static final String WARNING = "may be unsafe if a node crashes while it starts";

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  @Tag("slow-storage")
  void itsStepIsRefusedInANewPlan() throws Exception {
    Path steps =
        Files.writeString(
            work.resolve("steps.json"),
            """
            [{"rewrite": "co-hash-partitioning", "component": "keeper", "partitions": 2}]
            """);
    CliProcess refused =
        CliProcess.run(
            temporary, "run", "--data", work + "/data", "--steps", steps.toString(), PROGRAM);
    assertEquals(1, refused.status());
    assertTrue(refused.errors().contains("precondition is first-step"), refused.errors());
  }

  @Test
  void itIsExplainedWithAWarning() {
    Outcome explained = InProcess.run(temporary, "explain", PLAN);
    assertEquals(0, explained.status(), explained.toString());
    assertTrue(explained.errors().contains(WARNING), explained.errors());
  }

  @Test
  @Tag("slow-storage")
  void itStartsRestoresAndMigrates() throws Exception {
    String backup = work + "/ages.backup";
    try (Running running = Running.start(temporary, "--data", work + "/data", PLAN)) {
      request(running, "add");
      assertEquals(0, InProcess.run(temporary, "backup", "ages", "-o", backup).status());
      String errors = running.command().errors();
      assertTrue(errors.contains("warning: plan "), errors);
      try (Stream<Path> files = Files.walk(temporary)) {
        String log =
            Files.readString(
                files.filter(file -> file.endsWith("keeper-0-1.log")).findFirst().orElseThrow());
        assertTrue(log.contains(WARNING), log);
      }
    }
    try (Running running =
        Running.start(temporary, "--data", work + "/copy", "--restore", backup, PLAN)) {
      CliProcess applied = CliProcess.run(temporary, "apply", PROGRAM);
      assertEquals(0, applied.status(), applied + running.command().errors());
      request(running, "look");
    }
    try (Running running = Running.start(temporary, "--data", work + "/data", PROGRAM)) {
      request(running, "look");
      assertFalse(running.command().errors().contains(WARNING));
    }
  }

  /** The program answers {@code look} only if it has the key. */
  private static void request(Running running, String name) {
    assertEquals(
        200,
        running.status("/v1/requests/" + name + "?timeout=60s", "application/json", "{\"k\":7}"));
  }
}
