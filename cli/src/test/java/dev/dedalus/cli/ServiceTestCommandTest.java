package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code dedalus test} on a replicated service. */
class ServiceTestCommandTest {
  private static final String MEMO =
      """
      program memo;
      request put(id: int, text: string) -> stored;
      request get(id: int) -> found;
      reply stored(id: int);
      reply found(id: int, text: string);
      service store survives 1 {
        table note(text: string) key ();
        note(t)        :+ put(_, _, t).
        stored@c(id)   :~ put(c, id, _).
        found@c(id, t) :~ get(c, id), note(t).
      }
      """;
  private static final String SCRIPT = "test reads { put(1, \"a\"); get(2); }";

  @TempDir private Path folder = Path.of("");

  private String file(String text) throws IOException {
    return Files.writeString(folder.resolve("memo.ded"), text).toString();
  }

  @Test
  void aServiceWithoutTestsGetsGeneratedClients() throws IOException {
    Path page = folder.resolve("run.html");

    Outcome outcome = Outcome.of("test", "--trace", page.toString(), file(MEMO));

    assertEquals(1, outcome.status(), outcome.errors());
    assertTrue(outcome.out().startsWith("generated_clients: failed, seed "), outcome.out());
    assertTrue(
        outcome.out().contains("`get(1)` gets no reply\n    line 10: found@c"), outcome.out());
    assertTrue(Files.readString(page).contains("no rule has replied"));
  }

  @Test
  void generatedClientsRunBesideScripts() throws IOException {
    String file = file(MEMO + SCRIPT);

    String plain = Outcome.of("test", file).out();
    assertTrue(plain.startsWith("reads: ok, 1 run\ngenerated_clients: failed"), plain);
    Outcome search = Outcome.of("test", "--explore", "--lose-disks", "--runs", "2", file);
    assertEquals(0, search.status(), search.out() + search.errors());
    assertTrue(search.out().contains("generated_clients: ok, 2 runs"), search.out());
  }
}
