package dev.dedalus.diagnostics;

import dev.dedalus.semantics.ResourceFiles;
import dev.dedalus.semantics.SecretParameter;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.sharding.IndependenceVerdict;
import dev.dedalus.testing.sharding.KeyIndependence;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A program text and all that is said about it. */
record Diagnosed(String file, String text, List<Diagnostic> diagnostics) {
  static Diagnosed of(String file, String text) {
    ParseResult parsed = Parser.parse(file, text);
    List<Diagnostic> found =
        parsed
            .program()
            .map(program ->
                diagnostics(Checker.check(program, secrets(program), new ResourceFiles())))
            .orElse(parsed.diagnostics());
    return new Diagnosed(file, text, found);
  }

  /** A parameter with the name {@code secret} refers to a Secret. */
  private static Map<String, Value> secrets(ParsedProgram program) {
    return program.parameters().stream().anyMatch(parameter -> parameter.name().equals("secret"))
        ? Map.of("secret", SecretParameter.parse("keys/signing").encode())
        : Map.of();
  }

  private static List<Diagnostic> diagnostics(CheckResult checked) {
    List<Diagnostic> found = new ArrayList<>(checked.diagnostics());
    if (checked
            .program()
            .filter(program -> program.sharding().isDeclared() && program.service().isEmpty())
            .isPresent()
        && KeyIndependence.check(checked.program().get())
            instanceof IndependenceVerdict.Counterexample example) {
      found.add(example.diagnostic());
    }
    return found;
  }
}
