package dev.dedalus.advice.edit;

import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares counts with {@code >=} instead of {@code ==}. A growing count stays at or above a
 * threshold that it has reached, so other nodes can evaluate the condition.
 */
final class CountsAtLeast {
  /** The columns of each relation that hold a count. */
  private final Map<String, Set<Integer>> counts = new HashMap<>();

  private CountsAtLeast(List<Declaration> statements) {
    for (Declaration statement : statements) {
      if (statement instanceof Declaration.RuleStatement(Rule rule)) {
        List<Term> columns = rule.head().arguments();
        for (int i = 0; i < columns.size(); i++) {
          if (columns.get(i) instanceof Term.Aggregate aggregate
              && aggregate.kind() == Term.AggregateKind.COUNT) {
            counts.computeIfAbsent(rule.head().relation(), _ -> new HashSet<>()).add(i);
          }
        }
      }
    }
  }

  /** Edits all such comparisons of a component; empty if it has none. */
  static Optional<CandidateEdit> of(CandidateEdit edit, String component) {
    List<Declaration> statements = edit.statements(component);
    List<Declaration> changed =
        statements.stream().map(new CountsAtLeast(statements)::statement).toList();
    return changed.equals(statements)
        ? Optional.empty()
        : edit.with(
            edit.replaced(component, changed),
            "compare counts with `>=`",
            List.of("The rule also fires when the count exceeds the threshold."));
  }

  private Declaration statement(Declaration statement) {
    if (!(statement instanceof Declaration.RuleStatement(Rule rule))) {
      return statement;
    }
    Set<String> counted = new HashSet<>();
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Literal literal && !literal.negated()) {
        for (int column : counts.getOrDefault(literal.relation(), Set.of())) {
          if (literal.arguments().get(column) instanceof Term.Variable variable) {
            counted.add(variable.name());
          }
        }
      }
    }
    List<BodyItem> body = rule.body().stream().map(item -> item(item, counted)).toList();
    return new Declaration.RuleStatement(new Rule(rule.kind(), rule.head(), body, rule.span()));
  }

  private static BodyItem item(BodyItem item, Set<String> counted) {
    if (!(item instanceof BodyItem.Comparison(var comparator, var left, var right, var span))
        || comparator != BodyItem.Comparator.EQUAL) {
      return item;
    }
    if (isThreshold(left, right, counted)) {
      return new BodyItem.Comparison(BodyItem.Comparator.GREATER_OR_EQUAL, left, right, span);
    }
    return isThreshold(right, left, counted)
        ? new BodyItem.Comparison(BodyItem.Comparator.GREATER_OR_EQUAL, right, left, span)
        : item;
  }

  private static boolean isThreshold(Term count, Term threshold, Set<String> counted) {
    return count instanceof Term.Variable variable
        && counted.contains(variable.name())
        && TermTree.variables(List.of(threshold)).keySet().stream().noneMatch(counted::contains);
  }
}
