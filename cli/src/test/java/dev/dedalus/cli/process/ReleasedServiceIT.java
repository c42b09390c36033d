package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
 * The data directory and the backup of a replicated service, which commit 7808e64b wrote, open with
 * every row. The service ran in two shards, answered six commands with idempotency keys, and was
 * killed. The backup is from a restart on a copy. The manifest has the removed form {@code
 * component NAME replicated}. The files must never be regenerated.
 */
@Timeout(300)
class ReleasedServiceIT {
  private static final Path FILES = ReleasedDataIT.FILES.resolve("4");
  private static final String MANIFEST = FILES.resolve("seats.yaml").toString();

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void theWalHasItsRowsLogEntriesAndAnswers() throws IOException {
    Outcome inspected = InProcess.run(temporary, "log", "inspect", unpack() + "/nodes/office-0-0");
    assertEquals(0, inspected.status(), inspected.toString());
    assertEquals(
        Files.readAllLines(FILES.resolve("seats-rows.txt")),
        inspected.out().lines().skip(1).toList());
  }

  @Test
  void aQueryFindsEachRowOnceInBothFiles() throws IOException {
    for (Path source : List.of(unpack(), FILES.resolve("seats.backup"))) {
      Outcome rows =
          InProcess.run(
              temporary, "query", source.toString(), "holds{show, seat}", "--output", "csv");
      assertEquals(
          List.of("ballet,7", "circus,7", "jazz,7", "opera,1", "opera,2"),
          rows.out().replace("\"", "").lines().skip(1).sorted().toList(),
          rows.errors());
    }
  }

  /** Stored commands and answers name {@code hold}, {@code held} and {@code taken} by hashes. */
  @Test
  void theCompilerStillGivesTheMessagesTheirStoredHashes() throws IOException {
    Outcome expanded = InProcess.run(temporary, "expand", serviceManifest(work));
    for (String hash : List.of("183380270051464", "175205072927876", "205123946521684")) {
      assertTrue(expanded.out().contains(hash), hash + " is missing; " + expanded.status());
    }
  }

  @Test
  @Tag("slow-storage")
  void theBackupRestoresIntoItsOwnPlanWithTheRemovedForm() throws Exception {
    String backup = FILES.resolve("seats.backup").toString();
    try (Running running =
        Running.start(temporary, "--data", work + "/data", "--restore", backup, MANIFEST)) {
      requireWarning(running);
      requireEverySeat(running);
    }
  }

  @Test
  @Tag("slow-storage")
  void theBackupRestoresIntoANewPlan() throws Exception {
    String backup = FILES.resolve("seats.backup").toString();
    String[] arguments = {
      "--data", work + "/data", "--restore", backup, "--base", serviceManifest(work)
    };
    try (Running running = Running.start(temporary, arguments)) {
      requireEverySeat(running);
    }
  }

  @Test
  @Tag("slow-storage")
  void theDataDirectoryRunsItsOwnPlanUntilItChangesToTheFormService() throws Exception {
    Path plan = unpack().resolve("plan.json");
    String stored = Files.readString(plan);
    try (Running running = Running.start(temporary, "--data", work + "/data", MANIFEST)) {
      requireWarning(running);
      requireEverySeat(running);
      Outcome refused = InProcess.run(temporary, "apply", MANIFEST);
      assertEquals(1, refused.status(), refused.toString());
      assertEquals(stored, Files.readString(plan));

      Outcome applied = InProcess.run(temporary, "apply", serviceManifest(work));

      assertTrue(applied.out().contains("runs the new plan"), applied.toString());
      assertTrue(Files.readString(plan).contains("raft::aborts"));
      assertEquals(2, PlanFile.read(plan).placement().shards());
      requireEverySeat(running);
    }
  }

  /** Writes the manifest with the form {@code service} to a directory, and returns its path. */
  static String serviceManifest(Path directory) throws IOException {
    String text =
        Files.readString(Path.of(MANIFEST))
            .replace("component office replicated", "service office");
    return Files.writeString(directory.resolve("seats.yaml"), text).toString();
  }

  private static void requireWarning(Running running) {
    String errors = running.command().errors();
    assertTrue(errors.contains("runs its stored plan") && errors.contains("DED-0007"), errors);
  }

  private Path unpack() throws IOException {
    Path data = work.resolve("data");
    ReleasedDataIT.unpack("4/seats", data);
    return data;
  }

  private static void requireEverySeat(Running running) throws Exception {
    requireReply(running, "sold", "{\"show\":\"opera\"}", "\"seats\":2}");
    requireHeld(running, "opera", 1, "ada");
    requireHeld(running, "opera", 2, "bob");
    for (String show : List.of("ballet", "circus", "jazz")) {
      requireHeld(running, show, 7, "cy");
    }
  }

  private static void requireHeld(Running running, String show, int seat, String customer)
      throws Exception {
    String body = "{\"show\":\"%s\",\"seat\":%d,\"customer\":\"other\"}".formatted(show, seat);
    requireReply(running, "hold", body, "\"customer\":\"" + customer + "\"}");
  }

  private static void requireReply(Running running, String request, String body, String expected)
      throws Exception {
    String path = "/v1/requests/" + request + "?timeout=60s";
    String reply = running.post(path, "application/json", body).body();
    assertTrue(reply.contains(expected), body + ": " + reply);
  }
}
