package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.Occurrence;
import dev.dedalus.evaluate.ir.Expression;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.evaluate.ir.Pattern;
import dev.dedalus.function.TextFunction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The instructions of a join order as a list, and what they say about the slots of variables. */
final class JoinSteps {
  private final Occurrence join;
  private final List<Instruction> steps = new ArrayList<>();

  /** The slots that {@code =} binds, with their values. */
  private final Map<Integer, Expression> definitions = new HashMap<>();

  JoinSteps(Occurrence join) {
    this.join = join;
    Instruction step = join.rest();
    for (; !(step instanceof Instruction.Emit); step = next(step)) {
      steps.add(step);
      if (step instanceof Instruction.Unify(Pattern.Bind(int slot), Expression value, _)) {
        definitions.put(slot, value);
      }
    }
    steps.add(step);
  }

  private static Instruction next(Instruction step) {
    return switch (step) {
      case Instruction.Lookup lookup -> lookup.next();
      case Instruction.Contains contains -> contains.next();
      case Instruction.Compare compare -> compare.next();
      case Instruction.Unify unify -> unify.next();
      case Instruction.Enumerate enumerate -> enumerate.next();
      case Instruction.Elements elements -> elements.next();
      case Instruction.InRange range -> range.next();
      case Instruction.Invoke invoke -> invoke.next();
      case Instruction.Emit _ -> throw new IllegalArgumentException("the head is the last step");
    };
  }

  /** Returns the instructions, ending with the head. */
  List<Instruction> all() {
    return steps;
  }

  Instruction.Emit head() {
    return (Instruction.Emit) steps.getLast();
  }

  /** Returns the slots that have values before the instruction at a position. */
  Set<Integer> boundBefore(int position) {
    Set<Integer> bound = new HashSet<>();
    add(join.slots(), bound);
    for (Instruction step : steps.subList(0, position)) {
      switch (step) {
        case Instruction.Lookup lookup -> add(lookup.slots(), bound);
        case Instruction.Unify unify -> add(unify.pattern(), bound);
        case Instruction.Enumerate enumerate -> bound.add(enumerate.slot());
        case Instruction.Elements elements -> add(elements.pattern(), bound);
        case Instruction.Invoke invoke -> invoke.results().forEach(result -> add(result, bound));
        default -> {}
      }
    }
    return bound;
  }

  private static void add(IndexList slots, Set<Integer> bound) {
    for (int i = 0; i < slots.size(); i++) {
      bound.add(slots.at(i));
    }
  }

  private static void add(Pattern pattern, Set<Integer> bound) {
    switch (pattern) {
      case Pattern.Bind(int slot) -> bound.add(slot);
      case Pattern.Tuple(List<Pattern> elements) -> elements.forEach(each -> add(each, bound));
      case Pattern.Any _, Pattern.Equal _ -> {}
    }
  }

  /** Adds the slots that {@code =} computes from these slots alone. */
  void addComputed(Set<Integer> known) {
    for (Instruction step : steps) {
      if (step instanceof Instruction.Unify(Pattern pattern, Expression value, _)
          && usesOnly(value, known)) {
        add(pattern, known);
      }
    }
  }

  /** Replaces a variable that {@code =} binds by its value. */
  Expression resolve(Expression expression) {
    Expression value =
        expression instanceof Expression.Slot(int slot) ? definitions.get(slot) : null;
    return value == null ? expression : resolve(value);
  }

  /** Replaces tuples by their elements, which does not change the order of values. */
  List<Expression> flatten(Expression expression) {
    return resolve(expression) instanceof Expression.Tuple(List<Expression> elements)
        ? elements.stream().flatMap(element -> flatten(element).stream()).toList()
        : List.of(expression);
  }

  /** Whether these slots determine the value of an expression. */
  static boolean usesOnly(Expression expression, Set<Integer> slots) {
    return holdsForAll(
        expression, part -> !(part instanceof Expression.Slot(int slot)) || slots.contains(slot));
  }

  /** Whether an expression can be evaluated early. Other functions could throw, or be slow. */
  static boolean isSafeEarly(Expression expression) {
    return holdsForAll(
        expression,
        part -> !(part instanceof Expression.Call call) || call.function() instanceof TextFunction);
  }

  private static boolean holdsForAll(Expression expression, Predicate<Expression> test) {
    List<Expression> parts =
        switch (expression) {
          case Expression.Slot _, Expression.Constant _ -> List.of();
          case Expression.Tuple tuple -> tuple.elements();
          case Expression.Arithmetic(_, var left, var right, _) -> List.of(left, right);
          case Expression.Extremum(_, var left, var right) -> List.of(left, right);
          case Expression.Call call -> call.arguments();
        };
    return test.test(expression) && parts.stream().allMatch(part -> holdsForAll(part, test));
  }
}
