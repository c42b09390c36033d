package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that rules are functional: they process each fact on its own, and hold no state
 * (docs/internals/rewrites.md#functional-decoupling).
 *
 * <p>Each rule must have exactly one changing literal, which is positive and is not an unkeyed
 * timer. Literals count, not relations, so {@code r(x), r(y)} is a join. No rule may aggregate or
 * start a keyed timer, and no dependency cycle may pass through a {@code :+} rule.
 *
 * <p>Every derived fact then follows from a single input fact and the EDB. The output for a set of
 * facts is the union of the outputs for each fact, so the facts can be processed in different steps
 * or on different nodes.
 */
public final class Functionality {
  private Functionality() {}

  /** Returns the first violation, or empty if the rules are functional. */
  public static Optional<Violation> check(List<CheckedRule> rules, EdbRelations edb) {
    for (CheckedRule rule : rules) {
      Optional<Violation> found = check(rule, edb);
      if (found.isPresent()) {
        return found;
      }
    }
    return rules.stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT && isOnCycle(rule, rules))
        .map(rule ->
            Violation.ofHead(
                "functional", rule, rule.id() + " is on a cycle through `:+`, so it holds state"))
        .findFirst();
  }

  private static Optional<Violation> check(CheckedRule rule, EdbRelations edb) {
    String id = rule.id();
    if (rule.rule().kind() == Rule.Kind.AFTER) {
      return Optional.of(
          Violation.ofHead(
              "functional", rule, id + " is a timer that waits while a row is present"));
    }
    if (rule.rule().head().arguments().stream().anyMatch(term -> term instanceof Term.Aggregate)) {
      return Optional.of(Violation.ofHead("functional", rule, id + " aggregates"));
    }
    List<BodyItem.Literal> changing = edb.changing(rule);
    for (BodyItem.Literal literal : changing) {
      if (literal.negated()) {
        return Optional.of(
            Violation.of("functional", rule, literal, id + " negates a non-constant relation"));
      }
      if (edb.isUnkeyedTimer(literal.relation())) {
        return Optional.of(Violation.of("S10", rule, literal, id + " reads a timer"));
      }
    }
    if (changing.size() > 1) {
      String message =
          id
              + " joins "
              + changing.size()
              + " non-constant literals, but a functional rule reads only one";
      return Optional.of(Violation.of("functional", rule, changing.get(1), message));
    }
    if (changing.isEmpty()) {
      String message = id + " reads only constant relations, so it must stay on one node";
      return Optional.of(Violation.ofHead("pinned", rule, message));
    }
    return Optional.empty();
  }

  /** Whether a rule depends on its own head, directly or through the given rules. */
  private static boolean isOnCycle(CheckedRule start, List<CheckedRule> rules) {
    Set<String> reached = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(start.rule().head().relation()));
    while (!open.isEmpty()) {
      String relation = open.remove();
      if (!reached.add(relation)) {
        continue;
      }
      for (CheckedRule rule : rules) {
        if (rule.reads(relation)) {
          if (rule.equals(start)) {
            return true;
          }
          open.add(rule.rule().head().relation());
        }
      }
    }
    return false;
  }
}
