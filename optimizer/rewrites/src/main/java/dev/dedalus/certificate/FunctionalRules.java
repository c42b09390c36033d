package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that rules process one fact at a time and hold no state. Each rule has exactly one
 * changing literal, which is positive and is not an unkeyed timer. No rule aggregates, forgets rows
 * or starts a timer, and no {@code :+} rule depends on its own head.
 */
final class FunctionalRules {
  private FunctionalRules() {}

  static void require(PartView view, List<CheckedRule> rules) throws UnprovenException {
    for (CheckedRule rule : rules) {
      requireOneLiteral(view, rule);
    }
    for (CheckedRule rule : rules) {
      if (rule.rule().kind() == Rule.Kind.NEXT
          && rule.literals().stream()
              .map(BodyItem.Literal::relation)
              .anyMatch(reachable(rule, rules)::contains)) {
        throw UnprovenException.head(
            "functional", rule, rule.id() + " retains its own results across ticks");
      }
    }
  }

  private static void requireOneLiteral(PartView view, CheckedRule rule) throws UnprovenException {
    switch (rule.rule().kind()) {
      case NOW, NEXT, SEND -> {}
      case FORGET, AFTER ->
          throw UnprovenException.head(
              "functional", rule, rule.id() + " deletes stored rows, or sets a timer on them");
    }
    if (rule.rule().head().arguments().stream().anyMatch(Term.Aggregate.class::isInstance)) {
      throw UnprovenException.head("functional", rule, rule.id() + " aggregates");
    }
    List<BodyItem.Literal> changing = view.changing(rule);
    for (BodyItem.Literal literal : changing) {
      if (literal.negated()) {
        throw UnprovenException.literal(
            "functional", literal, rule.id() + " negates a non-constant relation");
      }
      if (view.isUnkeyedTimer(literal.relation())) {
        throw UnprovenException.literal("S10", literal, rule.id() + " reads a timer");
      }
    }
    if (changing.isEmpty()) {
      throw UnprovenException.head("pinned", rule, rule.id() + " reads only constant relations");
    }
    if (changing.size() > 1) {
      throw UnprovenException.literal(
          "functional", changing.get(1), rule.id() + " joins several non-constant relations");
    }
  }

  /** The head of a rule, and all relations that depend on it through the given rules. */
  private static Set<String> reachable(CheckedRule start, List<CheckedRule> rules) {
    Set<String> reachable = new TreeSet<>(Set.of(start.rule().head().relation()));
    int before;
    do {
      before = reachable.size();
      for (CheckedRule rule : rules) {
        if (rule.literals().stream().anyMatch(read -> reachable.contains(read.relation()))) {
          reachable.add(rule.rule().head().relation());
        }
      }
    } while (reachable.size() > before);
    return reachable;
  }
}
