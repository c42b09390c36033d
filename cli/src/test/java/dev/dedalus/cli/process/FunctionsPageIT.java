package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
