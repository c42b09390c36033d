package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;

/**
 * A condition that does not hold, and where.
 *
 * @param condition its short name: that of a section of docs/rewrites.md
 * @param rule id of the rule; empty where it is no single rule
 * @param text the literal or head as the program writes it; may be empty
 * @param place where that is written; {@link Span#NONE} for generated rules
 * @param message one sentence
 */
public record Violation(String condition, String rule, String text, Span place, String message) {

  /** A literal breaks a condition. */
  public static Violation of(
      String condition, CheckedRule rule, BodyItem.Literal literal, String message) {
    String name = GeneratedNames.shown(literal.relation());
    BodyItem.Literal shown =
        new BodyItem.Literal(
            literal.negated(),
            literal.fresh() || literal.relation().equals(GeneratedNames.firstRows(name)),
            name,
            literal.arguments(),
            literal.rows(),
            literal.span());
    return new Violation(condition, rule.id(), Printer.print(shown), literal.span(), message);
  }

  /** A rule's head breaks a condition. */
  public static Violation ofHead(String condition, CheckedRule rule, String message) {
    Rule.Head found = rule.shown().head();
    Rule.Head head =
        new Rule.Head(
            GeneratedNames.shown(found.relation()),
            found.location(),
            found.arguments(),
            found.rows(),
            found.span());
    return new Violation(condition, rule.id(), Printer.print(head), head.span(), message);
  }
}
