package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticText;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The examples of docs/write/language.md are correct. */
class LanguagePageTest {
  private static List<MarkdownPage.Block> examples() {
    return Stream.of("docs/write/language.md", "docs/write/testing.md")
        .flatMap(page -> MarkdownPage.read(Path.of(page)).blocks("ded").stream())
        .toList();
  }

  @Test
  void examplesAreCorrect() {
    for (MarkdownPage.Block block : examples()) {
      String name = "the example from line " + block.line();
      ParseResult parsed = Parser.parse(name, block.text());
      assertEquals("", DiagnosticText.print(name, block.text(), parsed.diagnostics()));
      List<Diagnostic> found =
          Checker.check(parsed.program().orElseThrow(), Map.of(), new LibraryFiles()).diagnostics();
      assertEquals("", DiagnosticText.print(name, block.text(), found));
    }
  }

  @Test
  void testsInExamplesHold() {
    List<TestResult> results = new ArrayList<>();
    for (MarkdownPage.Block block : examples()) {
      ParsedProgram parsed = Parser.parse("example", block.text()).program().orElseThrow();
      CheckedProgram program =
          Checker.check(parsed, Map.of(), new LibraryFiles()).program().orElseThrow();
      for (ScriptedTest test : Checker.tests(program)) {
        results.add(TestRunner.run(Placement.asWritten(program), test, 1, 50, seed -> {}));
      }
    }
    assertEquals(8, results.size());
    results.forEach(result -> assertEquals(Optional.empty(), result.failure(), result.name()));
  }

  @Test
  void thereAreExamples() {
    assertEquals(16, examples().size());
  }
}
