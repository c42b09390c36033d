package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A second version of a service drops, renames and retypes columns of 100,000 users, with real
 * processes.
 */
@Timeout(900)
@Tag("slow-storage")
class ConvertsIT {
  private static final int USERS = 100_000;
  private static final int PAGE = 5_000;

  /**
   * Both versions have the same requests, so that one client serves throughout. The field {@code
   * by} spares the planner the simulation of requests with thousands of rows.
   */
  private static final String PROGRAM =
      """
      // allow DED-0904: users are kept
      program users;
      request put(by: string, from: int in 0..1000000, count: int in 1..5000, zip: int in -9..1000000) -> done;
      request list(by: string, from: int in 0..1000000) -> page;
      reply done();
      reply page(| user: int, email: string, zip: string);
      service db survives 1 {
        given(user, concat("u", to_string(user)), zip) :-
          put{by: "test", from, count, zip}, user in from..from + count - 1.
        wanted(user) :- list{by: "test", from}, user in from..from + 4999.
        done{} :~ put{}.
        VERSION
      }
      """;

  private static final String FIRST =
      """
      table people(user: int, mail: string, fax: string, zip: int) key (user);
      people{user, mail, fax: "0", zip} :+ given(user, mail, zip).
      page{| user, email: mail, zip: to_string(zip)} :~ wanted(user), people{user, mail, zip}.
      """;
  private static final String SECOND =
      """
      table people(zip: string, user: int, email: string) key (user) check !starts_with(zip, "-");
      converts people(user: int, mail: string, fax: string, zip: int) to people{email: mail, zip: to_string(zip)};
      people{user, email, zip: to_string(zip)} :+ given(user, email, zip).
      page{| user, email, zip} :~ wanted(user), people{user, email, zip}.
      """;

  private final int[] zips = new int[USERS];

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void everyRowIsConvertedOrTheOldVersionKeepsServing() throws Exception {
    String backup = work + "/users.backup";
    int[] backedUp;
    try (Running running =
            Running.start(temporary, "--data", work + "/data", "--base", file(FIRST));
        RetryingClient http = RetryingClient.local(List.of(running.clientPort()))) {
      for (int from = 0; from < USERS; from += PAGE) {
        put(http, from, PAGE, from + 1);
      }
      assertEquals(0, InProcess.run(temporary, "backup", "users", "-o", backup).status());
      backedUp = zips.clone();

      put(http, 77_777, 1, -1);
      assertRefused(
          running,
          SECOND.replace("zip: to_string(zip)};", "zip: to_string(9 / (zip + 1))};"),
          "people{user: 77777} cannot be converted, because `9 / (zip + 1)` divides by zero");
      assertRefused(running, SECOND, "people{user: 77777} violates `check");
      put(http, 77_777, 1, 1);

      try (Load writer =
          new Load(
              1, 0, (_, random) -> put(http, random.nextInt(USERS), 1, random.nextInt(USERS)))) {
        writer.awaitAnswers(20);
        CliProcess applied = CliProcess.run(temporary, "apply", "--base", file(SECOND));
        assertEquals(0, applied.status(), applied + running.command().errors());
        writer.awaitAnswers(20);
        writer.stop();
        System.err.println("during the conversion: " + writer.takeWaits());
      }
      assertRows(http, zips);
      assertEquals(0, InProcess.run(temporary, "compare", "users").status());
    }
    try (Running running =
            Running.start(
                temporary, "--data", work + "/copy", "--restore", backup, "--base", file(SECOND));
        RetryingClient http = RetryingClient.local(List.of(running.clientPort()))) {
      assertRows(http, backedUp);
    }
  }

  private String file(String version) throws IOException {
    return Files.writeString(
            Files.createTempDirectory(work, "version").resolve("users.ded"),
            PROGRAM.replace("VERSION", version))
        .toString();
  }

  private void put(RetryingClient http, int from, int count, int zip) throws Exception {
    assertEquals(
        "done",
        http.ask("put", Map.of("by", "test", "from", from, "count", count, "zip", zip))
            .path("reply")
            .asText());
    Arrays.fill(zips, from, from + count, zip);
  }

  private void assertRefused(Running running, String version, String error) throws Exception {
    CliProcess applied = CliProcess.run(temporary, "apply", "--base", file(version));
    assertNotEquals(0, applied.status());
    assertTrue(running.command().errors().contains(error), running.command().errors());
  }

  private static void assertRows(RetryingClient http, int[] expected) throws Exception {
    for (int from = 0; from < USERS; from += PAGE) {
      JsonNode rows = http.ask("list", Map.of("by", "test", "from", from)).at("/fields/rows");
      for (int user = from; user < from + PAGE; user++) {
        assertEquals(
            "{\"user\":%d,\"email\":\"u%d\",\"zip\":\"%d\"}".formatted(user, user, expected[user]),
            rows.path(user - from).toString());
      }
    }
  }
}
