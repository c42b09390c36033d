package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;

/**
 * A violated precondition, and the place that violates it.
 *
 * @param condition the short name of the condition (docs/internals/rewrites.md#refusal-conditions)
 * @param rule the id of the rule; empty if no single rule is at fault
 * @param text the literal or head as it appears in the program; may be empty
 * @param place its position in the source; {@link Span#NONE} for generated rules
 * @param message one sentence
 */
public record Violation(String condition, String rule, String text, Span place, String message) {

  /** Creates a violation by a literal. */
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

  /** Creates a violation by a rule's head. */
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
