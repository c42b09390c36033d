package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Programs with tests. */
public final class Tested {
  private Tested() {}

  /** Checks a program, which must have no errors. */
  public static CheckedProgram program(String text) {
    ParseResult parsed = Parser.parse("test.ded", text);
    CheckResult checked =
        Checker.check(
            parsed.program().orElseThrow(() -> new AssertionError(parsed.diagnostics().toString())),
            Map.of(),
            new LibraryFiles());
    return checked
        .program()
        .orElseThrow(() -> new AssertionError(checked.diagnostics().toString()));
  }

  /** Returns the unoptimized placement of the program that has these declarations. */
  public static Placement placement(String declarations) {
    return Placement.asWritten(program("program test; " + declarations));
  }

  /** Returns a file next to this class. */
  public static String resource(String name) {
    try (InputStream in = Tested.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Fails with the reason and the trace, unless a test has passed. */
  public static void assertPasses(TestResult result) {
    assertEquals(
        Optional.empty(),
        result
            .failure()
            .map(one ->
                one.reason() + one.lacking() + "\n" + String.join("\n", one.completeTrace())),
        result.name());
  }

  /** Runs the only test of a program. */
  static TestResult run(String text, int seeds) {
    CheckedProgram program = program(text);
    return TestRunner.run(
        Placement.asWritten(program), Checker.tests(program).getFirst(), 1, seeds, seed -> {});
  }
}
