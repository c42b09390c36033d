package dev.dedalus.trace;

import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.Term.Aggregate;
import dev.dedalus.syntax.Term.AggregateKind;
import dev.dedalus.trace.BodySearch.Solution;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.IntValue;
import dev.dedalus.value.Value.SetValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The solutions of a rule's body that belong to one group of its aggregating head.
 *
 * @param columns of the head
 */
record AggregateGroup(List<Term> columns, List<Solution> members) {
  /** Returns the terms that an aggregate reads. */
  static List<Term> inputs(Aggregate aggregate) {
    return Stream.concat(aggregate.arguments().stream(), aggregate.keys().stream()).toList();
  }

  /**
   * Returns the members that explain a row: the winner for {@code min}, {@code max} and {@code
   * choose}, and all members otherwise. The result is empty if the group yields another row, as it
   * can if several rules derive the relation. The numbers of {@code index} depend on other groups,
   * and are not verified.
   */
  List<Solution> witnesses(Row row) {
    List<Solution> witnesses = new ArrayList<>();
    if (members.isEmpty()) {
      return Collections.unmodifiableList(witnesses);
    }
    for (int column = 0; column < columns.size(); column++) {
      if (columns.get(column) instanceof Aggregate aggregate) {
        Optional<Solution> winner = winner(aggregate);
        Value actual = row.get(column);
        Value expected =
            winner.isPresent()
                ? values(aggregate.arguments(), winner.get()).get(0)
                : total(aggregate, actual);
        if (!expected.equals(actual)) {
          return List.of();
        }
        witnesses.addAll(winner.map(List::of).orElse(members));
      }
    }
    return Collections.unmodifiableList(witnesses);
  }

  private Optional<Solution> winner(Aggregate aggregate) {
    return switch (aggregate.kind()) {
      case MIN -> members.stream().min(by(aggregate.arguments()));
      case MAX -> members.stream().max(by(aggregate.arguments()));
      case CHOOSE -> members.stream().min(by(chosenTerms()));
      case COUNT, SUM, COLLECT, INDEX -> Optional.empty();
    };
  }

  private List<Term> chosenTerms() {
    List<Term> chosen = new ArrayList<>();
    for (Term column : columns) {
      if (column instanceof Aggregate aggregate && aggregate.kind() == AggregateKind.CHOOSE) {
        chosen.addAll(aggregate.arguments());
      }
    }
    return chosen;
  }

  private Value total(Aggregate aggregate, Value actual) {
    List<Term> inputs = inputs(aggregate);
    if (aggregate.kind() == AggregateKind.INDEX) {
      return actual;
    }
    if (inputs.isEmpty()) {
      return Value.of(members.stream().map(Solution::bindings).distinct().count());
    }
    List<Value> values =
        members.stream().map(one -> values(inputs, one)).distinct().map(row -> row.get(0)).toList();
    return switch (aggregate.kind()) {
      case SUM -> Value.of(values.stream().mapToLong(AggregateGroup::addend).sum());
      case COLLECT -> new SetValue(values);
      default -> Value.of(values.size());
    };
  }

  /** Like the evaluator, a sum ignores values that are not integers. */
  private static long addend(Value value) {
    return value instanceof IntValue(long number) ? number : 0;
  }

  private static Comparator<Solution> by(List<Term> terms) {
    return Comparator.comparing(solution -> values(terms, solution));
  }

  private static Row values(List<Term> terms, Solution solution) {
    return Row.of(solution.bindings().values(terms).orElseThrow());
  }
}
