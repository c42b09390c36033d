package dev.dedalus.semantics;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.BodyItem.Comparator;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arithmetic constraints of a rule: which integers are computed from which, and what they are
 * compared with. Large constants are ignored, so that no sum of the reported values can overflow.
 */
final class NumericConstraints {
  private static final long LARGEST_BOUND = 1L << 45;
  private static final long LARGEST_STEP = 1L << 16;
  private static final int DEPTH = 16;

  private final List<BodyItem.Comparison> tests;
  private final Map<String, Term> computed = new HashMap<>();

  /**
   * A variable and a constant that is added to it.
   *
   * @param variable empty: the constant alone
   */
  private record Sum(String variable, long added) {
    boolean isConstant() {
      return variable.isEmpty();
    }
  }

  /**
   * Collects the constraints of a rule.
   *
   * @param read the literal whose variables are inputs, not computed values
   */
  NumericConstraints(Rule rule, BodyItem.Literal read) {
    this.tests =
        rule.body().stream()
            .filter(BodyItem.Comparison.class::isInstance)
            .map(BodyItem.Comparison.class::cast)
            .toList();
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Binding binding
          && binding.pattern() instanceof Term.Variable variable) {
        computed.put(variable.name(), binding.expression());
      }
    }
    TermTree.variables(read.arguments()).keySet().forEach(computed::remove);
  }

  /**
   * The offset of a term from a variable; empty if it is unknown. A division or multiplication
   * changes the variable by at least one, provided that the rule requires the variable to be
   * positive and, for a multiplication, bounds it from above.
   */
  Optional<Long> move(String variable, Term term) {
    Optional<Sum> sum = sum(term, DEPTH);
    if (sum.isPresent()) {
      return sum.filter(found -> found.variable().equals(variable))
          .map(Sum::added)
          .filter(added -> isWithin(added, LARGEST_STEP));
    }
    Term whole =
        term instanceof Term.Variable named ? computed.getOrDefault(named.name(), term) : term;
    return whole instanceof Term.Arithmetic scaled && isScaled(variable, scaled)
        ? switch (scaled.operator()) {
          case DIVIDE -> Optional.of(-1L);
          case MULTIPLY -> bound(variable, 1).map(most -> 1L);
          case ADD, SUBTRACT, REMAINDER -> Optional.empty();
        }
        : Optional.empty();
  }

  private boolean isScaled(String variable, Term.Arithmetic scaled) {
    return sum(scaled.left(), DEPTH).equals(Optional.of(new Sum(variable, 0)))
        && sum(scaled.right(), DEPTH)
            .filter(by -> by.isConstant() && by.added() >= 2 && by.added() <= LARGEST_STEP)
            .isPresent()
        && bound(variable, -1).filter(least -> least >= 1).isPresent();
  }

  /**
   * The constant bound that the rule puts on a variable.
   *
   * @param direction -1 for the lower bound, 1 for the upper bound
   */
  Optional<Long> bound(String variable, int direction) {
    for (BodyItem.Comparison test : tests) {
      Optional<Sum> left = sum(test.left(), DEPTH);
      Optional<Sum> right = sum(test.right(), DEPTH);
      if (left.isPresent() && right.isPresent()) {
        Optional<Long> bound =
            bound(left.get(), test.comparator(), right.get(), variable, direction)
                .or(() ->
                    bound(right.get(), turned(test.comparator()), left.get(), variable, direction));
        if (bound.isPresent()) {
          return bound;
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Long> bound(
      Sum left, Comparator comparator, Sum right, String variable, int direction) {
    if (!left.variable().equals(variable)
        || !right.isConstant()
        || !isWithin(left.added(), LARGEST_STEP)
        || !isWithin(right.added(), LARGEST_BOUND)) {
      return Optional.empty();
    }
    long equal = right.added() - left.added();
    Optional<Long> least = direction < 0 ? Optional.of(equal) : Optional.empty();
    Optional<Long> most = direction > 0 ? Optional.of(equal) : Optional.empty();
    return switch (comparator) {
      case EQUAL -> Optional.of(equal);
      case NOT_EQUAL -> Optional.empty();
      case LESS -> most.map(value -> value - 1);
      case LESS_OR_EQUAL -> most;
      case GREATER -> least.map(value -> value + 1);
      case GREATER_OR_EQUAL -> least;
    };
  }

  /** Whether the rule requires a variable to be strictly before a limit in the given direction. */
  boolean isBefore(String variable, String limit, int direction) {
    Comparator wanted = direction > 0 ? Comparator.LESS : Comparator.GREATER;
    return tests.stream()
        .anyMatch(test ->
            (test.comparator() == wanted
                    && isVariable(test.left(), variable)
                    && isVariable(test.right(), limit))
                || (turned(test.comparator()) == wanted
                    && isVariable(test.right(), variable)
                    && isVariable(test.left(), limit)));
  }

  private static boolean isVariable(Term term, String name) {
    return term instanceof Term.Variable variable && variable.name().equals(name);
  }

  private static Comparator turned(Comparator comparator) {
    return switch (comparator) {
      case EQUAL -> Comparator.EQUAL;
      case NOT_EQUAL -> Comparator.NOT_EQUAL;
      case LESS -> Comparator.GREATER;
      case LESS_OR_EQUAL -> Comparator.GREATER_OR_EQUAL;
      case GREATER -> Comparator.LESS;
      case GREATER_OR_EQUAL -> Comparator.LESS_OR_EQUAL;
    };
  }

  private static boolean isWithin(long value, long largest) {
    return -largest <= value && value <= largest;
  }

  private Optional<Sum> sum(Term term, int depth) {
    if (depth == 0) {
      return Optional.empty();
    }
    return switch (term) {
      case Term.Constant constant -> constant(constant.value());
      case Term.Named constant -> constant(constant.value());
      case Term.Variable variable -> {
        Term expression = computed.get(variable.name());
        yield expression == null
            ? Optional.of(new Sum(variable.name(), 0))
            : sum(expression, depth - 1);
      }
      case Term.Arithmetic(var operator, Term left, Term right, var ignored) ->
          sum(left, depth - 1)
              .flatMap(
                  first -> sum(right, depth - 1).flatMap(second -> sum(operator, first, second)));
      case Term.Tuple ignored -> Optional.empty();
      case Term.Extremum ignored -> Optional.empty();
      case Term.Call ignored -> Optional.empty();
      case Term.Aggregate ignored -> Optional.empty();
      case Term.Wildcard ignored -> Optional.empty();
      case Term.Sugar sugar -> throw sugar.unchecked();
    };
  }

  private static Optional<Sum> constant(Value value) {
    return value instanceof Value.IntValue(long number)
        ? Optional.of(new Sum("", number))
        : Optional.empty();
  }

  private static Optional<Sum> sum(Term.Operator operator, Sum left, Sum right) {
    if (!isWithin(left.added(), LARGEST_BOUND) || !isWithin(right.added(), LARGEST_BOUND)) {
      return Optional.empty();
    }
    if (operator == Term.Operator.ADD && (left.isConstant() || right.isConstant())) {
      return Optional.of(new Sum(left.variable() + right.variable(), left.added() + right.added()));
    }
    return operator == Term.Operator.SUBTRACT && right.isConstant()
        ? Optional.of(new Sum(left.variable(), left.added() - right.added()))
        : Optional.empty();
  }
}
