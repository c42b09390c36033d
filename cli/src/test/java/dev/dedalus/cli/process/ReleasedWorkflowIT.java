package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.Outcome;
import dev.dedalus.semantics.contract.ServiceContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The data directory and the backup of a service, which version 0.5.0 wrote with library revision
 * 5, keep their messages, timers and dead letters. The service ran in two shards. Its router was
 * frozen while a message had hops left of 200, and before a timer opened station 9. A message to
 * that station was a dead letter. After the backup, all processes were killed. The files must never
 * be regenerated.
 */
@Timeout(300)
class ReleasedWorkflowIT {
  private static final Path FILES = ReleasedDataIT.FILES.resolve("5");
  private static final String BACKUP = FILES.resolve("relay.backup").toString();

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void aQueryFindsTheTimerInBothFiles() throws IOException {
    for (String source : List.of(unpack().toString(), BACKUP)) {
      Outcome rows =
          InProcess.run(
              temporary,
              "query",
              source,
              "alarms{station}",
              "--output",
              "csv",
              "--allow-incomplete");
      assertEquals(List.of("9"), rows.out().lines().skip(1).toList(), rows.errors());
    }
  }

  @Test
  @Tag("slow-storage")
  void theDataDirectoryRunsItsOwnPlan() throws Exception {
    Path data = unpack();
    Path plan = Files.copy(data.resolve("plan.json"), work.resolve("plan.json"));

    requireCompletion("--data", data.toString(), plan.toString());
  }

  @Test
  @Tag("slow-storage")
  void theDataDirectoryIsUpdatedToTheLatestRevision() throws Exception {
    requireCompletion("--data", unpack().toString(), FILES.resolve("relay.yaml").toString());

    assertTrue(
        ServiceContract.of(PlanFile.read(work.resolve("data/plan.json")).program())
            .hasFlowControl());
  }

  @Test
  @Tag("slow-storage")
  void theBackupRestoresIntoANewPlan() throws Exception {
    requireCompletion(
        "--data", work + "/data", "--restore", BACKUP, FILES.resolve("relay.yaml").toString());
  }

  private Path unpack() throws IOException {
    Path data = work.resolve("data");
    ReleasedDataIT.unpack("5/relay", data);
    return data;
  }

  private void requireCompletion(String... arguments) throws Exception {
    try (Running running = Running.start(temporary, arguments)) {
      running.command().await(() -> hasVisits(running, 200), "the last hop");
      running
          .command()
          .await(() -> running.call("relay", "opened", "9").out().contains("done"), "the timer");

      JsonNode letters = running.deadLetters();
      assertEquals(1, letters.size(), letters::toString);
      assertEquals(200, running.retry(letters.get(0)));
      assertTrue(hasVisits(running, 201));
    }
  }

  private static boolean hasVisits(Running running, int visits) {
    return running
        .call("relay", "sum_up", "--output", "json")
        .out()
        .contains("\"visits\":" + visits + "}");
  }
}
