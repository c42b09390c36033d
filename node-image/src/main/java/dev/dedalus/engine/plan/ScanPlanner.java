package dev.dedalus.engine.plan;

import dev.dedalus.engine.plan.ScanPlan.Bound;
import dev.dedalus.engine.plan.ScanPlan.Column;
import dev.dedalus.engine.storage.OrderedScan;
import dev.dedalus.engine.storage.OrderedScan.Match;
import dev.dedalus.engine.storage.RowOrder.Direction;
import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.ir.Expression;
import dev.dedalus.evaluate.ir.Pattern;
import dev.dedalus.function.TextFunction;
import dev.dedalus.syntax.BodyItem.Comparator;
import dev.dedalus.syntax.Term.Operator;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.IntValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the {@link ScanPlan} for one lookup of a join order. If only the {@link TopRows} of the
 * head are used, and the literal supplies their leading columns, it is read in that order.
 * Otherwise it is read in the order for which the later comparisons give the most bounds.
 */
final class ScanPlanner {
  private final JoinSteps steps;
  private final Instruction.Lookup lookup;

  /** The slots that have values before the lookup. */
  private final Set<Integer> outer;

  private final List<Condition> conditions = new ArrayList<>();

  /**
   * A comparison of the row with a value that is known before the lookup.
   *
   * @param columns the leading elements of the compared term that are columns of the row
   * @param whole whether the term has no further elements
   */
  private record Condition(
      List<Column> columns,
      boolean whole,
      Expression value,
      boolean lower,
      boolean strict,
      Match match) {}

  private ScanPlanner(JoinSteps steps, int position) {
    this.steps = steps;
    this.lookup = (Instruction.Lookup) steps.all().get(position);
    this.outer = steps.boundBefore(position);
    steps.all().subList(position, steps.all().size()).forEach(this::addConditions);
  }

  /** Plans the lookup at a position, or returns empty if no order helps it. */
  static Optional<ScanPlan> plan(JoinSteps steps, int position, Optional<TopRows> top) {
    ScanPlanner planner = new ScanPlanner(steps, position);
    return top.flatMap(planner::limited).or(planner::range);
  }

  private void addConditions(Instruction step) {
    switch (step) {
      case Instruction.Compare(var comparator, var left, var right, _) -> {
        addComparison(left, comparator, right);
        addComparison(right, TopRows.swapped(comparator), left);
      }
      case Instruction.InRange(int slot, var low, var high, _) -> {
        addComparison(new Expression.Slot(slot), Comparator.GREATER_OR_EQUAL, low);
        addComparison(new Expression.Slot(slot), Comparator.LESS_OR_EQUAL, high);
      }
      case Instruction.Invoke(boolean negated, var function, var arguments, var results, _)
          when !negated
              && function.equals(new TextFunction(TextFunction.Kind.STARTS_WITH))
              && results.equals(
                  List.of(new Pattern.Equal(new Expression.Constant(Value.of(true))))) -> {
        add(arguments.getFirst(), arguments.getLast(), true, false, Match.PREFIX);
        add(arguments.getFirst(), arguments.getLast(), false, false, Match.PREFIX);
      }
      default -> {}
    }
  }

  private void addComparison(Expression term, Comparator comparator, Expression value) {
    switch (comparator) {
      case LESS -> add(term, value, false, true, Match.VALUE);
      case LESS_OR_EQUAL -> add(term, value, false, false, Match.VALUE);
      case GREATER -> add(term, value, true, true, Match.VALUE);
      case GREATER_OR_EQUAL -> add(term, value, true, false, Match.VALUE);
      case EQUAL, NOT_EQUAL -> {}
    }
  }

  private void add(Expression term, Expression value, boolean lower, boolean strict, Match match) {
    if (!JoinSteps.usesOnly(value, outer) || !JoinSteps.isSafeEarly(value)) {
      return;
    }
    List<Expression> elements = steps.flatten(term);
    List<Column> columns =
        elements.stream()
            .map(this::column)
            .takeWhile(Optional::isPresent)
            .map(Optional::orElseThrow)
            .toList();
    if (!columns.isEmpty()) {
      conditions.add(
          new Condition(columns, columns.size() == elements.size(), value, lower, strict, match));
    }
  }

  /** Recognizes {@code x} and {@code 0 - x}, where the lookup binds {@code x}. */
  private Optional<Column> column(Expression term) {
    Expression resolved = steps.resolve(term);
    return resolved
                instanceof
                Expression.Arithmetic(
                    var operator,
                    Expression.Constant(IntValue(long left)),
                    Expression right,
                    _)
            && operator == Operator.SUBTRACT
            && left == 0
        ? column(steps.resolve(right), Direction.NEGATED)
        : column(resolved, Direction.ASCENDING);
  }

  private Optional<Column> column(Expression term, Direction direction) {
    for (int i = 0; i < lookup.slots().size(); i++) {
      if (term.equals(new Expression.Slot(lookup.slots().at(i)))) {
        return Optional.of(new Column(lookup.columns().at(i), direction));
      }
    }
    return Optional.empty();
  }

  private Optional<ScanPlan> limited(TopRows top) {
    if (!top.group().stream().allMatch(column -> JoinSteps.usesOnly(column, outer))) {
      return Optional.empty();
    }
    Set<Integer> known = new HashSet<>(outer);
    List<Column> order = new ArrayList<>();
    OrderedScan.Limit ties = OrderedScan.Limit.SKIP_TIES;
    for (Expression element : steps.flatten(new Expression.Tuple(top.order()))) {
      if (JoinSteps.usesOnly(element, known)) {
        continue;
      }
      Column column = column(element).orElse(null);
      if (column == null || (top.descending() && column.direction() == Direction.NEGATED)) {
        ties = OrderedScan.Limit.WITH_TIES;
        break;
      }
      order.add(top.descending() ? new Column(column.number(), Direction.DESCENDING) : column);
      known.add(slotOf(column));
      steps.addComputed(known);
    }
    ScanPlan.Limit limit = new ScanPlan.Limit(top.last(), ties);
    return order.isEmpty()
        ? Optional.empty()
        : Optional.of(new ScanPlan(order, bounds(order), Optional.of(limit)));
  }

  private int slotOf(Column column) {
    int i = 0;
    while (lookup.columns().at(i) != column.number()) {
      i++;
    }
    return lookup.slots().at(i);
  }

  private Optional<ScanPlan> range() {
    return conditions.stream()
        .map(each -> new ScanPlan(each.columns(), bounds(each.columns()), Optional.empty()))
        .reduce((best, other) -> comparedColumns(other) > comparedColumns(best) ? other : best);
  }

  private static int comparedColumns(ScanPlan plan) {
    return plan.bounds().stream().mapToInt(Bound::columns).sum();
  }

  private List<Bound> bounds(List<Column> order) {
    return conditions.stream().flatMap(condition -> bound(condition, order).stream()).toList();
  }

  /** A comparison of tuples bounds the columns with which both it and the order start. */
  private static Optional<Bound> bound(Condition condition, List<Column> order) {
    List<Column> columns = condition.columns();
    Column first = order.getFirst();
    int common = 0;
    while (common < Math.min(columns.size(), order.size())
        && columns.get(common).equals(ascending(order.get(common)))) {
      common++;
    }
    boolean mirrored =
        first.direction() == Direction.NEGATED
            && columns.getFirst().equals(new Column(first.number(), Direction.ASCENDING));
    if (common == 0 && !mirrored) {
      return Optional.empty();
    }
    int compared = mirrored ? 1 : common;
    boolean reversed = mirrored || first.direction() == Direction.DESCENDING;
    return Optional.of(
        new Bound(
            condition.value(),
            compared,
            condition.lower() != reversed,
            condition.strict() && condition.whole() && compared == columns.size(),
            mirrored ? Match.MIRRORED : condition.match()));
  }

  private static Column ascending(Column column) {
    return column.direction() == Direction.DESCENDING
        ? new Column(column.number(), Direction.ASCENDING)
        : column;
  }
}
