package dev.dedalus.evaluate.ir;

import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.DeclaredFunctions;
import dev.dedalus.semantics.Overflow;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.IntValue;
import dev.dedalus.value.Value.TupleValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The values of some variables of a rule. The map is never changed. */
public record Bindings(Map<String, Value> variables, FunctionRegistry functions) {
  /** Returns bindings without variables, for the rules of a program. */
  public static Bindings none(CheckedProgram program) {
    return new Bindings(Map.of(), DeclaredFunctions.of(program, FunctionRegistry.INSTALLED));
  }

  /** Whether the term has no wildcard and no unbound variable. */
  public boolean determines(Term term) {
    return Variables.isValue(term) && variables.keySet().containsAll(Variables.of(term));
  }

  /** Returns the value of a term, or null if it has none, such as after a division by 0. */
  public @Nullable Value value(Term term) {
    return switch (term) {
      case Term.Variable variable -> variables.get(variable.name());
      case Term.Named named -> named.value();
      case Term.Constant constant -> constant.value();
      case Term.Tuple tuple -> values(tuple.elements()).map(TupleValue::new).orElse(null);
      case Term.Arithmetic arithmetic ->
          value(arithmetic.left()) instanceof IntValue(long left)
                  && value(arithmetic.right()) instanceof IntValue(long right)
                  && (functions.arithmetic() == ArithmeticMode.WRAPPING
                      || !Overflow.occurs(arithmetic.operator(), left, right))
              ? arithmetic.operator().apply(left, right)
              : null;
      case Term.Extremum extremum ->
          values(List.of(extremum.left(), extremum.right()))
              .map(both -> extremum.max() ? Collections.max(both) : Collections.min(both))
              .orElse(null);
      case Term.Call call ->
          call(call.function(), call.arguments()).map(List::getFirst).orElse(null);
      case Term.Wildcard _, Term.Aggregate _ -> null;
      case Term.Sugar sugar -> throw sugar.unchecked();
    };
  }

  /** Whether both sides have a value, and the comparison is true. */
  public boolean holds(BodyItem.Comparison comparison) {
    Value left = value(comparison.left());
    Value right = value(comparison.right());
    if (left == null || right == null) {
      return false;
    }
    return switch (comparison.comparator()) {
      case EQUAL -> left.equals(right);
      case NOT_EQUAL -> !left.equals(right);
      case LESS -> left.compareTo(right) < 0;
      case LESS_OR_EQUAL -> left.compareTo(right) <= 0;
      case GREATER -> left.compareTo(right) > 0;
      case GREATER_OR_EQUAL -> left.compareTo(right) >= 0;
    };
  }

  /** Returns the values of terms, or empty if one of them has none. */
  public Optional<List<Value>> values(List<Term> terms) {
    List<Value> values = new ArrayList<>();
    for (Term term : terms) {
      Value value = value(term);
      if (value == null) {
        return Optional.empty();
      }
      values.add(value);
    }
    return Optional.of(values);
  }

  /** Returns the results of a function, or empty if it has none for these arguments. */
  public Optional<List<Value>> call(String function, List<Term> arguments) {
    return values(arguments)
        .flatMap(values -> functions.find(function).orElseThrow().apply(values));
  }

  /**
   * Matches patterns with values, and returns the extended bindings or null.
   *
   * @param computed receives each computed term and aggregate with the value that it must have,
   *     because the term's variables may not be bound yet
   */
  public @Nullable Bindings match(
      List<Term> patterns, List<Value> values, BiConsumer<Term, Value> computed) {
    Map<String, Value> extended = new HashMap<>(variables);
    return matchAll(patterns, values, extended, computed)
        ? new Bindings(extended, functions)
        : null;
  }

  private static boolean matchAll(
      List<Term> patterns,
      List<Value> values,
      Map<String, Value> bound,
      BiConsumer<Term, Value> computed) {
    if (patterns.size() != values.size()) {
      return false;
    }
    for (int i = 0; i < patterns.size(); i++) {
      Term pattern = patterns.get(i);
      Value value = values.get(i);
      boolean matches =
          switch (pattern) {
            case Term.Wildcard _ -> true;
            case Term.Variable variable ->
                bound.computeIfAbsent(variable.name(), none -> value).equals(value);
            case Term.Named named -> named.value().equals(value);
            case Term.Constant constant -> constant.value().equals(value);
            case Term.Tuple tuple ->
                value instanceof TupleValue(List<Value> elements)
                    && matchAll(tuple.elements(), elements, bound, computed);
            case Term.Arithmetic _, Term.Extremum _, Term.Call _, Term.Aggregate _ -> {
              computed.accept(pattern, value);
              yield true;
            }
            case Term.Sugar sugar -> throw sugar.unchecked();
          };
      if (!matches) {
        return false;
      }
    }
    return true;
  }
}
