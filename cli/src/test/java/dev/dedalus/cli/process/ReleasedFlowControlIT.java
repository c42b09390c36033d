package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The data directory and the backup of a service, which version 0.6.0 wrote with library revision
 * 6, keep their parked message and their suspended timer. The message pairs 400 items, for which a
 * heap of 64 MiB had no room. The timer of site 9 failed, because the site was not open. After the
 * backup, all processes were killed. The files must never be regenerated.
 */
@Timeout(300)
class ReleasedFlowControlIT {
  private static final Path FILES = ReleasedDataIT.FILES.resolve("6");
  private static final Path MANIFEST = FILES.resolve("depot.yaml");
  private static final String BACKUP = FILES.resolve("depot.backup").toString();
  private static final int PAIRS = 400 * 400;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void aQueryFindsTheSuspendedTimerInBothFiles() throws IOException {
    for (String source : List.of(unpack().toString(), BACKUP)) {
      Outcome rows =
          InProcess.run(
              temporary, "query", source, "alarms{site}", "--output", "csv", "--allow-incomplete");
      assertEquals(List.of("9"), rows.out().lines().skip(1).toList(), rows.errors());
    }
  }

  @Test
  @Tag("slow-storage")
  void theDataDirectoryOpensWithAManifestThatNamesItsRevision() throws Exception {
    Path named =
        Files.writeString(
            work.resolve("depot.yaml"),
            Files.readString(MANIFEST)
                .replace("  program:\n", "  program:\n    libraryRevision: 6\n"));

    requireCompletion("--data", unpack().toString(), named.toString());
  }

  @Test
  @Tag("slow-storage")
  void theDataDirectoryRunsItsOwnPlanAndKeepsItsIdentity() throws Exception {
    Path data = unpack();
    String identity = Files.readString(data.resolve("deployment"));
    Path plan = Files.copy(data.resolve("plan.json"), work.resolve("plan.json"));

    requireCompletion("--data", data.toString(), plan.toString());

    assertEquals(identity, Files.readString(data.resolve("deployment")));
  }

  @Test
  @Tag("slow-storage")
  void theBackupRestoresIntoMoreShards() throws Exception {
    Path larger =
        Files.writeString(
            work.resolve("depot.yaml"),
            Files.readString(MANIFEST).replace("maxPods: 4", "maxPods: 7"));

    requireCompletion("--data", work + "/data", "--restore", BACKUP, larger.toString());

    assertTrue(PlanFile.read(work.resolve("data/plan.json")).placement().shards() > 1);
  }

  private Path unpack() throws IOException {
    Path data = work.resolve("data");
    ReleasedDataIT.unpack("6/depot", data);
    return data;
  }

  private void requireCompletion(String... arguments) throws Exception {
    try (Running running = Running.start(temporary, arguments)) {
      running.command().await(() -> hasTotal(running, PAIRS, 0), "the parked message");

      JsonNode letters = running.deadLetters();
      assertEquals(1, letters.size(), letters::toString);
      assertEquals("alarms", letters.get(0).path("timer").asText());
      assertEquals(0, running.call("depot", "open", "9").status());
      assertEquals(200, running.retry(letters.get(0)));
      running.command().await(() -> hasTotal(running, PAIRS, 1), "the timer");
    }
  }

  private static boolean hasTotal(Running running, int pairs, int rings) {
    return running
        .call("depot", "sum_up", "--output", "json")
        .out()
        .contains("\"pairs\":%d,\"rings\":%d}".formatted(pairs, rings));
  }
}
