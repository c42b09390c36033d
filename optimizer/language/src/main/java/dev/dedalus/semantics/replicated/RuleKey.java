package dev.dedalus.semantics.replicated;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The terms of one rule that equal the shard key in every match of its body.
 *
 * <p>It unifies the sides of each {@code ==} and {@code =}, and the terms that the caller knows to
 * be the key. Nothing is known about a wildcard or a computed term, so each equals only itself.
 */
final class RuleKey {

  private sealed interface Shape {}

  /** A variable, or a value about which nothing is known, which has a name that no variable has. */
  private record Unknown(String name) implements Shape {}

  private record Known(Value value) implements Shape {}

  private record Parts(List<Shape> parts) implements Shape {}

  private final Map<Unknown, Shape> bound = new HashMap<>();
  private final Shape key = new Unknown("#key");
  private int unnamed;

  /** Set if the equalities contradict each other. The rule then derives nothing from any row. */
  private boolean neverMatches;

  RuleKey(Rule rule) {
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Binding binding) {
        unify(shape(binding.pattern()), shape(binding.expression()));
      } else if (item instanceof BodyItem.Comparison test
          && test.comparator() == BodyItem.Comparator.EQUAL) {
        unify(shape(test.left()), shape(test.right()));
      }
    }
  }

  /** Records that a term equals the key. */
  void assume(Term term) {
    unify(key, shape(term));
  }

  boolean isKey(Term term) {
    return neverMatches || resolved(shape(term)).equals(resolved(key));
  }

  /** Whether a literal has the key in at least one of these columns. */
  boolean isInAny(BodyItem.Literal literal, Collection<Integer> columns) {
    return columns.stream().map(literal.arguments()::get).anyMatch(this::isKey);
  }

  private Shape shape(Term term) {
    return switch (term) {
      case Term.Variable variable -> new Unknown(variable.name());
      case Term.Constant constant -> shape(constant.value());
      case Term.Named named -> shape(named.value());
      case Term.Tuple tuple -> new Parts(tuple.elements().stream().map(this::shape).toList());
      default -> new Unknown("#" + unnamed++);
    };
  }

  private static Shape shape(Value value) {
    return value instanceof Value.TupleValue tuple
        ? new Parts(tuple.elements().stream().map(RuleKey::shape).toList())
        : new Known(value);
  }

  /** Types are not recursive, so no unknown is ever bound to a shape that contains it. */
  private void unify(Shape one, Shape other) {
    Shape left = resolved(one);
    Shape right = resolved(other);
    if (left.equals(right)) {
      return;
    }
    if (left instanceof Unknown unknown) {
      bound.put(unknown, right);
    } else if (right instanceof Unknown unknown) {
      bound.put(unknown, left);
    } else if (left instanceof Parts(List<Shape> lefts)
        && right instanceof Parts(List<Shape> rights)
        && lefts.size() == rights.size()) {
      for (int i = 0; i < lefts.size(); i++) {
        unify(lefts.get(i), rights.get(i));
      }
    } else if (left instanceof Known && right instanceof Known) {
      neverMatches = true;
    }
  }

  private Shape resolved(Shape shape) {
    Shape last = shape;
    for (Shape next = bound.get(last); next != null; next = bound.get(last)) {
      last = next;
    }
    return last instanceof Parts(List<Shape> parts)
        ? new Parts(parts.stream().map(this::resolved).toList())
        : last;
  }
}
