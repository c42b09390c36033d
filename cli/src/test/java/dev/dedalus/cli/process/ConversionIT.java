package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replicated service changes its tables and its {@code f}, with real processes. */
@Timeout(900)
@Tag("slow-storage")
class ConversionIT {
  private static final int KEYS = 20;

  private static final String FIRST =
      """
      request add(id: int, key: string) sharded by key -> added;
      reply added(id: int, n: int);
      service server survives f {
        table data(key: string, n: int) key (key) sharded by key;
        next(c, id, k, n + 1) :- add(c, id, k), data(k, n).
        next(c, id, k, 1) :- add(c, id, k), !data(k, _).
        data(k, n) :+ next(_, _, k, n).
        added@c(id, n) :~ next(c, id, _, n).
      }
      """;

  /** A row of the first version counts in steps of ten. */
  private static final String SECOND =
      """
      request add(id: int, key: string) sharded by key -> added;
      reply added(id: int, n: int);
      service server survives f {
        renames data to counters;
        table counters(step: int = 10, key: string, n: int) key (key) sharded by key;
        next(c, id, s, k, n + s) :- add(c, id, k), counters(s, k, n).
        next(c, id, 1, k, 1) :- add(c, id, k), !counters(_, k, _).
        counters(s, k, n) :+ next(_, _, s, k, n).
        added@c(id, n) :~ next(c, id, _, _, n).
      }
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  private String file(String version, int f) throws IOException {
    String text = "program counters(f: int = " + f + ");\n" + version;
    Path folder = Files.createTempDirectory(work, "version");
    return Files.writeString(folder.resolve("counters.ded"), text).toString();
  }

  private void addToEveryKey(Running running, long expected) throws Exception {
    for (int key = 0; key < KEYS; key++) {
      String reply =
          running
              .post(
                  "/v1/requests/add?timeout=60s", "application/json", "{\"key\":\"k" + key + "\"}")
              .body();
      assertEquals(expected, new ObjectMapper().readTree(reply).at("/fields/n").asLong(-1), reply);
    }
  }

  /** The second key also has another type, so the table of replies changes its columns. */
  @ParameterizedTest
  @ValueSource(strings = {"group", "lot"})
  void aRetryIsRecognizedAfterItsKeyHasChanged(String key) throws Exception {
    String template =
        """
        request add(name: string, group: string, lot: int) sharded by KEY -> added;
        reply added(n: int);
        service server survives f {
          table data(name: string, group: string, lot: int, n: int) key (name, group, lot) sharded by KEY;
          next(name, group, lot, n + 1) :- add{name, group, lot}, data{name, group, lot, n else 0}.
          data(name, group, lot, n) :+ next(name, group, lot, n).
          added{n} :~ next(_, _, _, n).
        }
        """;
    String changed = file(template.replace("KEY", key), 0);
    String data = work + "/data";
    String backup = work + "/counters.backup";
    try (Running running =
        Running.start(
            temporary, "--data", data, "--base", file(template.replace("KEY", "name"), 0))) {
      assertEquals(1, addOnce(running, "first"));
      assertEquals(0, InProcess.run(temporary, "backup", "counters", "-o", backup).status());
      CliProcess applied = CliProcess.run(temporary, "apply", "--base", changed);
      assertEquals(0, applied.status(), applied + running.command().errors());
      assertEquals(1, addOnce(running, "first"));
      assertEquals(2, addOnce(running, "second"));
    }
    try (Running running =
        Running.start(
            temporary, "--data", work + "/copy", "--restore", backup, "--base", changed)) {
      assertEquals(1, addOnce(running, "first"));
      assertEquals(2, addOnce(running, "second"));
    }
  }

  private static long addOnce(Running running, String key) throws Exception {
    HttpResponse<String> response =
        running.postOnce(key, "add?timeout=60s", "{\"name\":\"a\",\"group\":\"b\",\"lot\":1}");
    assertEquals(200, response.statusCode(), response.body());
    return new ObjectMapper().readTree(response.body()).at("/fields/n").asLong();
  }

  @Test
  void rowsAreConvertedLiveInADataDirectoryAndInARestore() throws Exception {
    String data = work + "/data";
    String backup = work + "/counters.backup";
    try (Running running = Running.start(temporary, "--data", data, "--base", file(FIRST, 1))) {
      addToEveryKey(running, 1);
      assertEquals(0, InProcess.run(temporary, "backup", "counters", "-o", backup).status());

      CliProcess applied = CliProcess.run(temporary, "apply", "--base", file(SECOND, 0));
      assertEquals(0, applied.status(), applied + running.command().errors());
      addToEveryKey(running, 11);
    }
    try (Running running = Running.start(temporary, "--data", data, "--base", file(SECOND, 1))) {
      addToEveryKey(running, 21);
      assertEquals(0, InProcess.run(temporary, "compare", "counters").status());
    }

    String rekeyed = file(SECOND.replace("key (key)", "key (key, n)"), 1);
    Outcome refused =
        InProcess.run(
            temporary, "run", "--data", work + "/other", "--restore", backup, "--base", rekeyed);
    assertTrue(refused.toString().contains("cannot be converted"), refused.toString());

    try (Running running =
        Running.start(
            temporary, "--data", work + "/copy", "--restore", backup, "--base", file(SECOND, 0))) {
      addToEveryKey(running, 11);
    }
  }
}
