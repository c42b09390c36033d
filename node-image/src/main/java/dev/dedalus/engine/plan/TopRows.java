package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Expression;
import dev.dedalus.evaluate.ir.Fold;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberColumn;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.syntax.BodyItem.Comparator;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.Term.AggregateKind;
import dev.dedalus.syntax.Term.Operator;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The finding that only the first rows of each group of a transient rule's head are ever used. The
 * head is then the input of {@code min}, {@code max} or {@code choose}, or of an {@code index}
 * whose readers all bound the number.
 *
 * <p>The rule may omit any row that has enough smaller rows in its group. The first rows keep their
 * numbers, and every other row still gets a number that no reader accepts.
 *
 * @param group the columns of the head that identify a group
 * @param order the columns of the head by which a group is sorted
 * @param last the number of the last row that is used, from 0; it depends only on the group
 */
record TopRows(
    List<Expression> group, List<Expression> order, boolean descending, Expression last) {

  /**
   * Analyzes the uses of a store that one transient rule derives.
   *
   * @param head the columns of that rule's head
   */
  static Optional<TopRows> of(Catalog catalog, RulePlan plan, int store, List<Expression> head) {
    if (catalog.shape(store).role() != Catalog.Role.GROUPS || plan.isRead(store)) {
      return Optional.empty();
    }
    return Stream.concat(
            plan.aggregates().stream()
                .filter(rule -> rule.body() == store)
                .flatMap(rule -> of(rule, head).stream()),
            plan.numberings().stream()
                .filter(rule -> rule.body() == store)
                .filter(rule -> catalog.shape(rule.head()).role() == Catalog.Role.RELATION)
                .filter(rule -> plan.isTransient(rule.head()))
                .flatMap(rule -> of(plan, rule, head).stream()))
        .findFirst();
  }

  private static Optional<TopRows> of(AggregateRule rule, List<Expression> head) {
    List<Fold> folds = rule.columns().stream().filter(f -> !(f instanceof Fold.Same)).toList();
    boolean max = isOnly(folds, AggregateKind.MAX);
    if (!max
        && !isOnly(folds, AggregateKind.MIN)
        && !folds.stream().allMatch(Fold.Choose.class::isInstance)) {
      return Optional.empty();
    }
    return Optional.of(
        new TopRows(
            head.subList(0, rule.groupSize()),
            head.subList(rule.groupSize(), head.size()),
            max,
            new Expression.Constant(Value.of(0))));
  }

  private static boolean isOnly(List<Fold> folds, AggregateKind kind) {
    return folds.size() == 1 && folds.getFirst() instanceof Fold.Over over && over.kind() == kind;
  }

  private static Optional<TopRows> of(RulePlan plan, NumberingRule rule, List<Expression> head) {
    if (rule.columns().stream().filter(NumberColumn::counts).count() != 1) {
      return Optional.empty();
    }
    List<Expression> group = head.subList(rule.others(), head.size());
    List<Expression> lasts = new ArrayList<>();
    for (PlainRule reader : plan.rulesWithRecursive()) {
      for (PlainItem item : reader.body()) {
        if (JoinPlans.storeOf(item) == rule.head()) {
          Optional<Expression> last =
              item instanceof PlainItem.Match match
                  ? lastRead(rule, head, reader, match)
                  : Optional.empty();
          if (last.isEmpty()) {
            return Optional.empty();
          }
          lasts.add(last.get());
        }
      }
    }
    return lasts.stream()
        .distinct()
        .reduce((one, other) -> new Expression.Extremum(true, one, other))
        .map(last -> new TopRows(group, head.subList(0, rule.others()), false, last));
  }

  /** Returns the greatest number that one literal accepts, in terms of the numbering rule. */
  private static Optional<Expression> lastRead(
      NumberingRule rule, List<Expression> head, PlainRule reader, PlainItem.Match literal) {
    List<Expression> group = head.subList(rule.others(), head.size());
    Map<String, Expression> ofGroup = new HashMap<>();
    Optional<String> number = Optional.empty();
    for (int i = 0; i < rule.columns().size(); i++) {
      NumberColumn column = rule.columns().get(i);
      Optional<String> name = literal.columns().get(i);
      if (column.counts()) {
        number = name;
      } else if (name.isPresent() && group.contains(head.get(column.columns().getFirst()))) {
        ofGroup.put(name.get(), head.get(column.columns().getFirst()));
      }
    }
    return number.flatMap(name ->
        reader.body().stream()
            .flatMap(item -> upperBound(item, name, ofGroup).stream())
            .reduce((one, other) -> new Expression.Extremum(false, one, other)));
  }

  private static Optional<Expression> upperBound(
      PlainItem item, String number, Map<String, Expression> ofGroup) {
    return switch (item) {
      case PlainItem.Test(var comparator, Term left, Term right) when is(left, number) ->
          translate(right, ofGroup).flatMap(value -> upperBound(comparator, value));
      case PlainItem.Test(var comparator, Term left, Term right) when is(right, number) ->
          translate(left, ofGroup).flatMap(value -> upperBound(swapped(comparator), value));
      case PlainItem.Let(Term pattern, Term value) when is(pattern, number) ->
          translate(value, ofGroup);
      case PlainItem.Between(String variable, _, Term high) when variable.equals(number) ->
          translate(high, ofGroup);
      default -> Optional.empty();
    };
  }

  private static Optional<Expression> upperBound(Comparator comparator, Expression value) {
    return switch (comparator) {
      // If the subtraction wraps, the rule only derives more rows than it needs.
      case LESS ->
          Optional.of(
              new Expression.Arithmetic(
                  Operator.SUBTRACT,
                  value,
                  new Expression.Constant(Value.of(1)),
                  Optional.empty()));
      case LESS_OR_EQUAL, EQUAL -> Optional.of(value);
      case GREATER, GREATER_OR_EQUAL, NOT_EQUAL -> Optional.empty();
    };
  }

  /** Returns the comparator that gives the same result when the operands change sides. */
  static Comparator swapped(Comparator comparator) {
    return switch (comparator) {
      case LESS -> Comparator.GREATER;
      case LESS_OR_EQUAL -> Comparator.GREATER_OR_EQUAL;
      case GREATER -> Comparator.LESS;
      case GREATER_OR_EQUAL -> Comparator.LESS_OR_EQUAL;
      case EQUAL, NOT_EQUAL -> comparator;
    };
  }

  private static boolean is(Term term, String name) {
    return term instanceof Term.Variable variable && variable.name().equals(name);
  }

  /**
   * Translates a reader's term, if it depends only on the group and divides nothing. The result
   * wraps, because a reader whose own term overflows accepts no row, and so needs no limit.
   */
  private static Optional<Expression> translate(Term term, Map<String, Expression> ofGroup) {
    return switch (term) {
      case Term.Variable(String name, _) ->
          Optional.ofNullable(ofGroup.get(name)).filter(JoinSteps::isSafeEarly);
      case Term.Constant(Value value, _) -> Optional.of(new Expression.Constant(value));
      case Term.Named(_, Value value, _) -> Optional.of(new Expression.Constant(value));
      case Term.Arithmetic(Operator operator, Term left, Term right, _) when operator.takes(0) ->
          translate(left, ofGroup)
              .flatMap(a ->
                  translate(right, ofGroup)
                      .map(b -> new Expression.Arithmetic(operator, a, b, Optional.empty())));
      case Term.Extremum(boolean max, Term left, Term right, _) ->
          translate(left, ofGroup)
              .flatMap(a -> translate(right, ofGroup).map(b -> new Expression.Extremum(max, a, b)));
      default -> Optional.empty();
    };
  }
}
