package dev.dedalus.cli.process;

import static dev.dedalus.cli.process.Developed.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.load.PeopleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow-kills")
@Timeout(900)
class LoadAndQueryIT {
  @TempDir private Path temporary = Path.of("");
  @TempDir private Path files = Path.of("");

  @Test
  void allRowsComeOutOnceFromEachSource() throws Exception {
    PeopleFile people = PeopleFile.write(files.resolve("people.csv"), 100_000);
    String data = files.resolve("data").toString();
    String backup = files.resolve("backup").toString();
    try (Running service =
        Running.start(temporary, "--data", data, "--steps", shards(2), Developed.PEOPLE)) {
      String[] load = {"call", service.url(), "add", "--from", people.path().toString()};
      try (CliProcess killed = CliProcess.start(temporary, load)) {
        killed.await(people::isHalfSent, "half of the rows");
      }
      try (CliProcess resumed = CliProcess.start(temporary, load)) {
        resumed.awaitError("resuming after row");
        service.signal("KILL", List.of("db-0-0"));
        service.kill("router-0");
        assertEquals(0, resumed.status(), resumed::toString);
      }
      queryDuringASplit();
      people.requireExport(query("people", "people").lines());
      assertEquals(
          "{\"count(email)\":9990}\n",
          query("people", "n(count(email)) :- people{email, zip}, zip > 9000"));
      assertEquals(0, InProcess.run(temporary, "backup", "people", "-o", backup).status());
      leaveAReplicaBehind(service);
    }
    people.requireExport(query(backup, "people").lines());
    people.requireExport(query(data, "people").lines());
    assertEquals("{\"email\":\"late\"}\n", query(data, "holds{email}"));
  }

  private String shards(int count) throws IOException {
    return Files.writeString(
            files.resolve("steps.json"), "[{\"rewrite\": \"sharding\", \"shards\": " + count + "}]")
        .toString();
  }

  /** The migration succeeds, and each query is either complete or refused. */
  private void queryDuringASplit() throws Exception {
    try (CliProcess apply =
        CliProcess.start(temporary, "apply", "--steps", shards(4), Developed.PEOPLE)) {
      boolean[] wasRefused = {false};
      apply.await(
          () -> {
            Outcome outcome =
                InProcess.run(temporary, "query", "people", "n(count(email)) :- people{email}");
            wasRefused[0] |= outcome.errors().contains("is copying it");
            assertTrue(
                outcome.out().contains("100000")
                    || (outcome.status() == 3 && outcome.out().isEmpty()),
                outcome::toString);
            return ProcessHandle.of(apply.pid()).isEmpty();
          },
          "the migration");
      assertEquals(0, apply.status(), apply::toString);
      assertTrue(wasRefused[0]);
    }
  }

  /** The servers are killed before they can delete the brief hold. */
  private void leaveAReplicaBehind(Running service) throws Exception {
    service.signal("STOP", List.of("db-0-0"));
    assertEquals(
        0, service.call("people", "hold", "late", "100000000", "--timeout", "1m").status());
    Outcome refused = InProcess.run(temporary, "query", "people", "holds{email}");
    assertEquals(List.of(3, ""), List.of(refused.status(), refused.out()), refused::toString);
    assertContains("may lack the latest writes", refused.errors());
    Outcome partial =
        InProcess.run(temporary, "query", "people", "holds{email}", "--allow-incomplete");
    assertContains("late", partial.out());
    assertContains("may lack the latest writes", partial.errors());
    assertEquals(0, service.call("people", "hold", "brief", "200", "--timeout", "1m").status());
  }

  private String query(String source, String text) {
    Outcome outcome = InProcess.run(temporary, "query", source, text, "--output", "json");
    assertEquals(0, outcome.status(), outcome.errors());
    return outcome.out();
  }
}
