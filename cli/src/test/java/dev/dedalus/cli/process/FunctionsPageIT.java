package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The function of docs/write/functions.md in a jar, and the program there with and without it. */
@Timeout(300)
class FunctionsPageIT {
  @TempDir private Path temporary = Path.of("");

  @Test
  void theProgramIsCorrectWithTheFunctionOnly() throws Exception {
    Path program = temporary.resolve("halves.ded");
    Files.writeString(program, FunctionJar.example("ded"));
    Outcome without = InProcess.run(temporary, "check", program.toString());
    assertEquals(1, without.status());
    assertTrue(without.out().contains("no function `half` is built in or installed"));
    Path jar = FunctionJar.build(temporary, FunctionJar.example("java"));
    CliProcess with = CliProcess.runWith(jar, temporary, "check", program.toString());
    assertEquals(0, with.status(), with.toString());
  }

  @Test
  void aChangedJarRunsOnlyIfItListsTheRecordedOne() throws Exception {
    Path program = temporary.resolve("halves.ded");
    Files.writeString(
        program,
        """
        program halves;
        function half(x: int) -> (h: int) pure;
        request put(id: int, x: int) -> stored;
        reply stored(id: int, half: int);
        component server {
          table halves(h: int);
          halves(h) :+ put(_, _, x), half(x, h).
          stored@c(id, h) :~ put(c, id, x), half(x, h).
        }
        """);
    String data = temporary.resolve("data").toString();
    String[] run = {"run", "--base", "--output", "json", "--data", data, program.toString()};
    String original = FunctionJar.example("java");
    String changed = original.replace("x / 2", "x >> 1");
    requireServes(FunctionJar.build(temporary.resolve("original"), original), run);

    Path unlisted = FunctionJar.build(temporary.resolve("unlisted"), changed);
    CliProcess refused = CliProcess.runWith(unlisted, temporary, run);
    Matcher recorded = Pattern.compile("written with the jar (\\w+)").matcher(refused.errors());
    assertTrue(recorded.find(), refused.toString());

    requireServes(FunctionJar.build(temporary.resolve("listed"), changed, recorded.group(1)), run);
  }

  private void requireServes(Path jar, String... run) throws Exception {
    try (Running running = Running.of(CliProcess.startWith(jar, temporary, run), temporary)) {
      String reply = running.postOnce(UUID.randomUUID().toString(), "put", "{\"x\": 84}").body();
      assertTrue(reply.contains("\"half\":42"), reply);
    }
  }
}
