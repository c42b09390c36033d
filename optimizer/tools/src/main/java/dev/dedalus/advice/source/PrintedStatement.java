package dev.dedalus.advice.source;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A statement in canonical form, with its place in the author's text.
 *
 * @param text for a component or a test, only its head
 * @param body the statements of a component or a test
 */
record PrintedStatement(Span span, String text, boolean isBlock, List<PrintedStatement> body) {
  private PrintedStatement(Span span, String text) {
    this(span, text, false, List.of());
  }

  /** Lists the top-level statements, and the program's header if it has parameters. */
  static List<PrintedStatement> of(ParsedProgram program) {
    String header = Printer.print(program.withDeclarations(List.of())).strip();
    return Stream.concat(
            program.parameters().stream()
                .limit(1)
                .map(first -> new PrintedStatement(first.span(), header)),
            program.declarations().stream().map(PrintedStatement::of))
        .toList();
  }

  private static PrintedStatement of(Declaration statement) {
    return switch (statement) {
      case Declaration.Component component -> {
        String empty = Printer.print(component.withBody(List.of()));
        yield new PrintedStatement(
            component.span(),
            empty.substring(0, empty.lastIndexOf(" {")),
            true,
            component.body().stream().map(PrintedStatement::of).toList());
      }
      case Declaration.Test test ->
          new PrintedStatement(
              test.span(),
              "test " + test.name(),
              true,
              Stream.concat(
                      test.script().stream()
                          .map(event -> new PrintedStatement(event.span(), Printer.print(event))),
                      test.rules().stream()
                          .map(rule -> new PrintedStatement(rule.span(), Printer.print(rule))))
                  .toList());
      default -> new PrintedStatement(statement.span(), Printer.print(statement));
    };
  }

  /** Finds the version of this statement in a list. */
  Optional<PrintedStatement> in(List<PrintedStatement> others) {
    return others.stream().filter(other -> other.span.hasSameStart(span)).findFirst();
  }
}
