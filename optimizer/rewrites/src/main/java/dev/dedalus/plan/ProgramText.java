package dev.dedalus.plan;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The canonical text of an unoptimized program, as plans contain it. It omits the tests, which
 * affect only its workload.
 */
public final class ProgramText {
  private static final String FILE = "program";

  private ProgramText() {}

  public static String of(CheckedProgram program) {
    ParsedProgram source = program.source();
    return Printer.print(
        source.withDeclarations(
            source.declarations().stream()
                .filter(declaration -> !(declaration instanceof Declaration.Test))
                .toList()));
  }

  static CheckedProgram read(JsonCursor text, Map<String, Value> parameters)
      throws PlanFormatException {
    ParseResult parsed = Parser.parse(FILE, text.text());
    if (parsed.program().isEmpty()) {
      throw text.wrong(first(parsed.diagnostics()));
    }
    CheckResult checked = Checker.checkForErrors(parsed.program().get(), parameters);
    Optional<CheckedProgram> program = checked.program();
    if (program.isEmpty()) {
      throw text.wrong(first(checked.diagnostics()));
    }
    return program.get();
  }

  private static String first(List<Diagnostic> diagnostics) {
    return diagnostics.stream()
        .filter(Diagnostic::isError)
        .findFirst()
        .map(error -> "line " + error.span().line() + ": " + error.message() + remedy(error))
        .orElse("this program does not compile");
  }

  private static String remedy(Diagnostic error) {
    return error.code() == DiagnosticCode.UNKNOWN_FUNCTION
        ? "; install the jar of the program's functions, for a command with DEDALUS_FUNCTIONS"
            + " (see docs/write/functions.md#install-the-jar)"
        : "";
  }
}
