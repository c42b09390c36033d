package dev.dedalus.trace;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.trace.Derivation.SourceRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the place and the text that the author has given to a rule.
 *
 * @param file the file that contains the program's own text
 * @param linesBefore the lines of that file above the program, as in a manifest
 * @param service the program as written, if a trace has the rules that were generated from it
 */
public record RuleSources(String file, int linesBefore, Optional<ParsedProgram> service) {

  SourceRule of(Rule rule) {
    Span span = rule.span();
    String text = written(span).orElseGet(() -> Printer.print(rule));
    return new SourceRule(
        span.included().map(IncludedText::name).orElse(file),
        span.line() + (span.ownLine() == 0 ? 0 : linesBefore),
        text);
  }

  private Optional<String> written(Span place) {
    return service.stream()
        .flatMap(program -> program.declarations().stream())
        .flatMap(RuleSources::rules)
        .filter(statement -> place.line() > 0 && statement.span().hasSameStart(place))
        .findFirst()
        .map(statement -> Printer.print(statement).replaceFirst("\\.$", ""));
  }

  private static Stream<Declaration> rules(Declaration declaration) {
    List<Declaration> statements =
        switch (declaration) {
          case Declaration.Component component -> component.body();
          case Declaration.Test test ->
              test.rules().stream().<Declaration>map(Declaration.RuleStatement::new).toList();
          default -> List.of();
        };
    return statements.stream()
        .filter(one ->
            one instanceof Declaration.RuleStatement
                || one instanceof Declaration.Update
                || one instanceof Declaration.Delete);
  }
}
