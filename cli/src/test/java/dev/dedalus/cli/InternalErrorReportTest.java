package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

class InternalErrorReportTest {
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  private final PrintStream stream = new PrintStream(errors, true, StandardCharsets.UTF_8);
  private final Terminal terminal = new Terminal(stream, stream, false, "dedalus");

  /** A command that comes to something that must not be. */
  @Command(name = "plan")
  private record Broken(Callable<Integer> action) implements Callable<Integer> {
    @Override
    public Integer call() throws Exception {
      return action.call();
    }
  }

  private void assertReported(String expected, Callable<Integer> action) {
    CommandLine all =
        new CommandLine(CommandSpec.create().name("dedalus")).addSubcommand(new Broken(action));
    int status = Main.execute(all, terminal, "plan");
    String text = errors.toString(StandardCharsets.UTF_8);
    assertEquals(70, status, text);
    assertTrue(text.startsWith("dedalus: internal error, not caused by your input."), text);
    assertTrue(text.contains("Please report it to the\nproject's maintainers"), text);
    assertTrue(text.contains("  dedalus plan\n"), text);
    assertTrue(text.contains(expected), text);
  }

  @Test
  void anExceptionOfACommandIsReported() {
    assertReported(
        "ArrayIndexOutOfBoundsException: why",
        () -> {
          throw new ArrayIndexOutOfBoundsException("why");
        });
  }

  @Test
  void anErrorOfACommandIsReported() {
    assertReported(
        "StackOverflowError",
        () -> {
          throw new StackOverflowError();
        });
  }
}
