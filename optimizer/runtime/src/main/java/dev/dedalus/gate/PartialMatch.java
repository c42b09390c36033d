package dev.dedalus.gate;

import dev.dedalus.semantics.Overflow;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The variables of a rule whose values the {@link EscapeTest} knows. Whatever involves another
 * variable may hold.
 */
record PartialMatch(Map<String, Value> known) {
  PartialMatch() {
    this(new HashMap<>());
  }

  /** Returns an extended match, or empty if a row certainly does not match the patterns. */
  Optional<PartialMatch> with(List<Term> patterns, Row row) {
    PartialMatch extended = new PartialMatch(new HashMap<>(known));
    return Optional.of(extended).filter(_ -> extended.tryBind(patterns, row.values()));
  }

  private boolean tryBind(List<Term> patterns, List<Value> values) {
    return IntStream.range(0, patterns.size())
        .allMatch(i -> tryBind(patterns.get(i), values.get(i)));
  }

  /** Binds the variables of a pattern, unless the value certainly does not match. */
  boolean tryBind(Term pattern, Value value) {
    if (pattern instanceof Term.Variable(String name, _)) {
      return known.computeIfAbsent(name, _ -> value).equals(value);
    }
    if (pattern instanceof Term.Tuple(List<Term> elements, _)
        && value instanceof Value.TupleValue(List<Value> values)) {
      return tryBind(elements, values);
    }
    return value(pattern).map(value::equals).orElse(true);
  }

  /** Returns the value of a term, if it is known. The test calls no function. */
  Optional<Value> value(Term term) {
    return switch (term) {
      case Term.Variable(String name, _) -> Optional.ofNullable(known.get(name));
      case Term.Constant(Value value, _) -> Optional.of(value);
      case Term.Named(_, Value value, _) -> Optional.of(value);
      case Term.Tuple(List<Term> elements, _) -> values(elements).map(Value.TupleValue::new);
      case Term.Arithmetic(Term.Operator operator, Term left, Term right, _)
          when value(left).orElse(null) instanceof Value.IntValue(long a)
              && value(right).orElse(null) instanceof Value.IntValue(long b)
              && !Overflow.occurs(operator, a, b) ->
          Optional.ofNullable(operator.apply(a, b));
      default -> Optional.empty();
    };
  }

  /** Returns the values of some terms, if all are known. */
  Optional<List<Value>> values(List<Term> terms) {
    List<Value> values = terms.stream().flatMap(term -> value(term).stream()).toList();
    return Optional.of(values).filter(_ -> values.size() == terms.size());
  }

  /** Whether a pattern has no unknown part other than {@code _}. */
  boolean decides(Term pattern) {
    return switch (pattern) {
      case Term.Wildcard _ -> true;
      case Term.Tuple(List<Term> elements, _) -> elements.stream().allMatch(this::decides);
      default -> value(pattern).isPresent();
    };
  }

  boolean mayHold(BodyItem.Comparison comparison) {
    return values(List.of(comparison.left(), comparison.right()))
        .map(sides -> sides.getFirst().compareTo(sides.getLast()))
        .map(order ->
            switch (comparison.comparator()) {
              case EQUAL -> order == 0;
              case NOT_EQUAL -> order != 0;
              case LESS -> order < 0;
              case LESS_OR_EQUAL -> order <= 0;
              case GREATER -> order > 0;
              case GREATER_OR_EQUAL -> order >= 0;
            })
        .orElse(true);
  }
}
