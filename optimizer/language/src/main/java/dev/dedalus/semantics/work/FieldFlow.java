package dev.dedalus.semantics.work;

import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows the request fields without bounds through the body of one rule. */
final class FieldFlow {

  private final Map<String, FieldSum> variables = new HashMap<>();

  /** The numbers for which the rule has an upper bound. */
  private final List<FieldSum> bounded = new ArrayList<>();

  FieldFlow(Rule rule, Map<String, Shape> shapes) {
    for (BodyItem.Literal literal : rule.literals()) {
      if (!literal.negated()) {
        shapes
            .getOrDefault(literal.relation(), Shape.SMALL)
            .fields()
            .forEach((column, sum) -> bind(literal.arguments().get(column), sum));
      }
    }
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Binding binding) {
        bind(binding.pattern(), of(binding.expression()));
      }
    }
    rule.body().forEach(this::addBounds);
  }

  /** Returns the fields with which a client can make a term arbitrarily large. */
  FieldSum unbounded(Term term) {
    return of(term).without(bounded);
  }

  /** Returns a field with which a client can make a range arbitrarily large. */
  Optional<FieldSum.Field> widening(BodyItem.Range range) {
    return of(range.high()).plus(-1, of(range.low())).without(bounded).factors().keySet().stream()
        .findFirst();
  }

  private void bind(Term pattern, FieldSum sum) {
    if (pattern instanceof Term.Variable variable) {
      variables.putIfAbsent(variable.name(), sum);
    }
  }

  private void addBounds(BodyItem item) {
    if (item instanceof BodyItem.Comparison(var comparator, var left, var right, _)) {
      switch (comparator) {
        case LESS, LESS_OR_EQUAL -> bounded.add(of(left).plus(-1, of(right)));
        case GREATER, GREATER_OR_EQUAL -> bounded.add(of(right).plus(-1, of(left)));
        case EQUAL -> confine(of(left).plus(-1, of(right)));
        case NOT_EQUAL -> {}
      }
    } else if (item instanceof BodyItem.Range range) {
      confine(of(range.variable()));
    }
    for (Term term : TermTree.all(TermTree.of(item))) {
      if (term instanceof Term.Extremum clamp) {
        confine(of(clamp.left()));
        confine(of(clamp.right()));
      }
    }
  }

  private void confine(FieldSum sum) {
    bounded.add(sum);
    bounded.add(FieldSum.NONE.plus(-1, sum));
  }

  private FieldSum of(Term term) {
    return switch (term) {
      case Term.Variable variable -> variables.getOrDefault(variable.name(), FieldSum.NONE);
      case Term.Arithmetic(var operator, var left, var right, _) ->
          switch (operator) {
            case ADD -> of(left).plus(1, of(right));
            case SUBTRACT -> of(left).plus(-1, of(right));
            case MULTIPLY ->
                FieldSum.NONE.plus(factor(right), of(left)).plus(factor(left), of(right));
            case DIVIDE -> FieldSum.NONE.plus(1 / factor(right), of(left));
            case REMAINDER -> of(right);
          };
      default -> FieldSum.NONE;
    };
  }

  /** Returns the value of a constant. Any other term counts as 1. */
  private static double factor(Term term) {
    return switch (term) {
      case Term.Constant(Value.IntValue(long value), _) -> (double) value;
      case Term.Named(_, Value.IntValue(long value), _) -> (double) value;
      default -> 1;
    };
  }
}
