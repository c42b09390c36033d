package dev.dedalus.advice.source;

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
 * Lets an edit treat every statement with a body as a rule. The rule of {@code forget} or {@code
 * until} has the kind {@code FORGET}, and the affected rows as its head. That of a keyed timer has
 * the kind {@code AFTER}.
 */
public final class StatementRules {
  private StatementRules() {}

  /** Returns the rule of a statement, if it has a body. */
  public static Optional<Rule> of(Declaration statement) {
    return switch (statement) {
      case Declaration.RuleStatement(Rule rule) -> Optional.of(rule);
      case Declaration.Forget(var name, var columns, var body, var span) ->
          Optional.of(rule(Rule.Kind.FORGET, name, columns, body, span));
      case Declaration.Table table ->
          table
              .until()
              .map(until ->
                  rule(
                      Rule.Kind.FORGET,
                      table.name(),
                      variables(table),
                      List.of(until),
                      table.span()));
      case Declaration.Timer timer ->
          timer
              .after()
              .map(after ->
                  rule(Rule.Kind.AFTER, timer.name(), timer.key(), List.of(after), timer.span()));
      default -> Optional.empty();
    };
  }

  /** Returns the rules of the statements that have one. */
  public static List<Rule> of(List<Declaration> statements) {
    return statements.stream().flatMap(statement -> of(statement).stream()).toList();
  }

  private static Rule rule(
      Rule.Kind kind, String name, List<Term> columns, List<BodyItem> body, Span span) {
    return new Rule(kind, Rule.Head.of(BodyItem.Literal.of(name, columns, span)), body, span);
  }

  private static List<Term> variables(Declaration.Table table) {
    return table.columns().stream()
        .<Term>map(column -> new Term.Variable(column.name(), column.span()))
        .toList();
  }

  /** Changes the rule of a statement, or all rules of a test. A table keeps its columns. */
  public static Declaration map(Declaration statement, UnaryOperator<Rule> change) {
    return statement
            instanceof Declaration.Test(var name, var script, var rules, var properties, var span)
        ? new Declaration.Test(name, script, rules.stream().map(change).toList(), properties, span)
        : of(statement).map(change).map(rule -> with(statement, rule)).orElse(statement);
  }

  private static Declaration with(Declaration statement, Rule rule) {
    Optional<BodyItem.Literal> first = rule.literals().stream().findFirst();
    return switch (statement) {
      case Declaration.Forget _ ->
          new Declaration.Forget(
              rule.head().relation(), rule.head().arguments(), rule.body(), rule.span());
      case Declaration.Table table -> new TableCopy(table).until(first).build();
      case Declaration.Timer timer ->
          new Declaration.Timer(
              timer.name(),
              rule.head().arguments(),
              timer.periodMillis(),
              timer.jitterMillis(),
              first,
              timer.span());
      default -> new Declaration.RuleStatement(rule);
    };
  }

  /** Changes the columns of the head, and each literal of the body. */
  public static Rule mapLiterals(Rule rule, UnaryOperator<BodyItem.Literal> change) {
    BodyItem.Literal head = change.apply(rule.head().literal());
    return rule.with(
        rule.head().with(head.arguments(), head.rows()),
        rule.body().stream()
            .map(item -> item instanceof BodyItem.Literal literal ? change.apply(literal) : item)
            .toList());
  }

  /** Returns the head and the literals of the body. */
  public static List<BodyItem.Literal> withHead(Rule rule) {
    return Stream.concat(Stream.of(rule.head().literal()), rule.literals().stream()).toList();
  }

  /** Returns the literals that a rule joins, which include the rows that it removes. */
  public static List<BodyItem.Literal> joined(Rule rule) {
    return rule.kind() == Rule.Kind.FORGET ? withHead(rule) : rule.literals();
  }
}
