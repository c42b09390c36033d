package dev.dedalus.semantics.notation;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Lets a pass treat each statement with a body as a rule. The rule of {@code delete} and {@code
 * forget} has no columns in its head, and reads the affected rows in its first item, which must
 * remain the first.
 */
final class Statements {
  private Statements() {}

  static Optional<Rule> rule(Declaration statement) {
    return switch (statement) {
      case Declaration.RuleStatement(Rule rule) -> Optional.of(rule);
      case Declaration.Update(Rule rule) -> Optional.of(rule);
      case Declaration.Delete(var rows, var body, var span) ->
          Optional.of(removing(rows, body, span));
      case Declaration.Forget(var relation, var columns, var body, var span) ->
          Optional.of(removing(BodyItem.Literal.of(relation, columns, span), body, span));
      default -> Optional.empty();
    };
  }

  static List<Rule> rules(List<Declaration> statements) {
    return statements.stream().flatMap(statement -> rule(statement).stream()).toList();
  }

  /**
   * Returns a statement of the same kind with a changed rule, or the statement itself if it has no
   * rule.
   */
  static Declaration map(Declaration statement, UnaryOperator<Rule> change) {
    return rule(statement).map(change).map(rule -> with(statement, rule)).orElse(statement);
  }

  static Declaration with(Declaration statement, Rule rule) {
    if (rule.kind() != Rule.Kind.FORGET) {
      return statement instanceof Declaration.Update
          ? new Declaration.Update(rule)
          : new Declaration.RuleStatement(rule);
    }
    BodyItem.Literal rows = rule.literals().getFirst();
    List<BodyItem> body = rule.body().subList(1, rule.body().size());
    return statement instanceof Declaration.Delete
        ? new Declaration.Delete(rows, body, rule.span())
        : new Declaration.Forget(rows.relation(), rows.arguments(), body, rule.span());
  }

  private static Rule removing(BodyItem.Literal rows, List<BodyItem> body, Span span) {
    return new Rule(Rule.Kind.FORGET, noHead(span), joined(List.of(rows), body), span);
  }

  static Rule.Head noHead(Span span) {
    return Rule.Head.of(BodyItem.Literal.of("", List.of(), span));
  }

  static <T> List<T> joined(List<? extends T> first, List<? extends T> second) {
    return Stream.<T>concat(first.stream(), second.stream()).toList();
  }

  static boolean aggregates(Rule rule) {
    return rule.head().arguments().stream().anyMatch(Term.Aggregate.class::isInstance);
  }

  /** Whether a rule, an {@code until} or a timer reads a relation. */
  static boolean reads(List<Declaration> statements, String relation) {
    return statements.stream()
        .flatMap(statement ->
            switch (statement) {
              case Declaration.Table table -> table.until().stream();
              case Declaration.Timer timer -> timer.after().stream();
              default -> rule(statement).stream().flatMap(rule -> rule.literals().stream());
            })
        .anyMatch(literal -> literal.relation().equals(relation));
  }

  /** Returns a variable for a column, which no name of the program can hide. */
  static Term variable(String column, Span span) {
    return new Term.Variable("self::column::" + column, span);
  }

  static boolean derives(List<Declaration> statements, String relation) {
    return rules(statements).stream().anyMatch(rule -> rule.head().relation().equals(relation));
  }
}
