package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The programs on which tests with their own parameters run, such as {@code test five(f = 2)}. A
 * variant has those values, and that test as its only, ordinary test.
 */
public final class TestVariants {
  /** Each variant costs as much as checking the program again. */
  static final int VARIANTS_MAX = 16;

  private TestVariants() {}

  /**
   * Returns the variants of a program, in the order of their tests. Those with errors are omitted;
   * {@link Checker#check} reports them.
   */
  public static List<CheckedProgram> of(CheckedProgram program) {
    return variants(program, new LibraryFiles(), new DiagnosticCollector());
  }

  /** Adds the errors of the variants to the result of checking a program. */
  static CheckResult check(CheckResult checked, IncludedTexts library) {
    DiagnosticCollector report = new DiagnosticCollector();
    var _ = checked.program().map(program -> variants(program, library, report));
    return report.hasErrors() ? new CheckResult(Optional.empty(), report.sorted()) : checked;
  }

  private static List<CheckedProgram> variants(
      CheckedProgram program, IncludedTexts library, DiagnosticCollector report) {
    List<Declaration.Test> tests =
        program
            .service()
            .map(ReplicatedService::source)
            .orElse(program.source())
            .declarations(Declaration.Test.class)
            .stream()
            .filter(test -> !test.properties().parameters().isEmpty())
            .toList();
    if (tests.size() > VARIANTS_MAX) {
      report.add(
          DiagnosticCode.TOO_LARGE,
          tests.get(VARIANTS_MAX).span(),
          "more than " + VARIANTS_MAX + " tests set parameters",
          "set the parameters of the others with `dedalus test -p`");
      return List.of();
    }
    List<CheckedProgram> variants = new ArrayList<>();
    for (Declaration.Test test : tests) {
      CheckResult checked =
          Checker.check(
              withOnly(program, test.name()), values(program, test, report), library, false);
      checked.diagnostics().stream()
          .filter(Diagnostic::isError)
          .forEach(error ->
              report.add(
                  error.code(),
                  error.span(),
                  error.message(),
                  error.help().orElse(""),
                  new Diagnostic.Related(test.span(), "with the parameters of this test")));
      checked
          .program()
          .map(one -> program.durable() ? one : one.ephemeral())
          .map(one -> one.with(program.arithmetic()))
          .ifPresent(variants::add);
    }
    return Collections.unmodifiableList(variants);
  }

  private static Map<String, Value> values(
      CheckedProgram program, Declaration.Test test, DiagnosticCollector report) {
    CheckedProgram written = program.service().map(ReplicatedService::typed).orElse(program);
    ConstantEvaluation constants = Checker.constants(written, report);
    Map<String, Value> values = new TreeMap<>(written.parameters());
    Set<String> seen = new HashSet<>();
    for (Declaration.Const setting : test.properties().parameters()) {
      String name = setting.name();
      if (!values.containsKey(name)) {
        report.add(
            DiagnosticCode.UNKNOWN_PARAMETER,
            setting.span(),
            "`" + name + "` is not a parameter of the program",
            Suggestion.or(name, values.keySet(), "declare it in the `program` line"));
      } else if (!seen.add(name)) {
        report.add(
            DiagnosticCode.DUPLICATE,
            setting.span(),
            "the test sets `" + name + "` twice",
            "remove one of the values");
      } else {
        constants.evaluate(setting.expression()).ifPresent(value -> values.put(name, value));
      }
    }
    return values;
  }

  private static ParsedProgram withOnly(CheckedProgram program, String name) {
    ParsedProgram source =
        program.service().map(ReplicatedService::written).orElse(program.source());
    List<Declaration> declarations = new ArrayList<>();
    for (Declaration declaration : source.declarations()) {
      if (!(declaration instanceof Declaration.Test test)) {
        declarations.add(declaration);
      } else if (test.name().equals(name)) {
        TestProperties stated = test.properties();
        declarations.add(
            new Declaration.Test(
                name,
                test.script(),
                test.rules(),
                new TestProperties(stated.timed(), stated.stated(), stated.model()),
                test.span()));
      }
    }
    return source.withDeclarations(declarations);
  }
}
