package dev.dedalus.trace;

import dev.dedalus.evaluate.ir.Bindings;
import dev.dedalus.semantics.Function;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.BodyItem.Literal;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.IntValue;
import dev.dedalus.value.Value.SetValue;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ways in which the body of a rule holds in one tick, by backtracking. At each level it
 * takes a condition that it can decide, or else the literal with the fewest candidate rows.
 */
final class BodySearch {
  private final TickRows rows;
  private final Map<String, Function> functions;
  private final Runnable visit;
  private final List<BodyItem> body;
  private final Predicate<Solution> done;
  private final IdentityHashMap<BodyItem, Fact> matched = new IdentityHashMap<>();

  /** The values of all variables, and the facts of the positive literals in the body's order. */
  record Solution(Bindings bindings, List<Fact> facts) {}

  /**
   * Prepares a search.
   *
   * @param visit runs for each row or value that is tried, and may throw
   * @param done receives each solution, and returns true to end the search
   */
  BodySearch(
      TickRows rows,
      Map<String, Function> functions,
      Runnable visit,
      List<BodyItem> body,
      Predicate<Solution> done) {
    this.rows = rows;
    this.functions = functions;
    this.visit = visit;
    this.body = body;
    this.done = done;
  }

  /** Searches for the solutions that extend some bindings, and returns whether it was ended. */
  boolean run(Bindings known) {
    visit.run();
    return solve(body, known);
  }

  private boolean solve(List<BodyItem> items, Bindings known) {
    if (items.isEmpty()) {
      List<Fact> facts = body.stream().map(matched::get).filter(Objects::nonNull).toList();
      return done.test(new Solution(known, facts));
    }
    List<BodyItem> rest = new ArrayList<>(items);
    return switch (rest.remove(cheapest(items, known))) {
      case Literal literal when functions.containsKey(literal.relation()) ->
          call(literal, rest, known);
      case Literal literal when literal.negated() -> isAbsent(literal, known) && solve(rest, known);
      case Literal literal -> join(literal, rest, known);
      case BodyItem.Comparison comparison -> known.holds(comparison) && solve(rest, known);
      case BodyItem.Binding binding ->
          bind(binding.pattern(), known.value(binding.expression()), rest, known);
      case BodyItem.Range range -> range(range, rest, known);
      case BodyItem.Element element -> element(element, rest, known);
    };
  }

  private int cheapest(List<BodyItem> items, Bindings known) {
    int best = 0;
    long bestCost = Long.MAX_VALUE;
    for (int i = 0; i < items.size() && bestCost > 0; i++) {
      long cost = cost(items.get(i), known);
      if (cost < bestCost) {
        best = i;
        bestCost = cost;
      }
    }
    return best;
  }

  /** Negations come last, when only the variables that match any value are still unbound. */
  private long cost(BodyItem item, Bindings known) {
    long never = Long.MAX_VALUE;
    long enumeration = never - 2;
    return switch (item) {
      case Literal literal when literal.negated() -> never - 1;
      case Literal literal when functions.containsKey(literal.relation()) ->
          arguments(literal).stream().allMatch(known::determines) ? 0 : never;
      case Literal literal -> candidates(literal, known).size();
      case BodyItem.Comparison comparison ->
          known.determines(comparison.left()) && known.determines(comparison.right()) ? 0 : never;
      case BodyItem.Binding binding -> known.determines(binding.expression()) ? 0 : never;
      case BodyItem.Range range ->
          known.determines(range.low()) && known.determines(range.high())
              ? (known.determines(range.variable()) ? 0 : enumeration)
              : never;
      case BodyItem.Element element -> known.determines(element.set()) ? enumeration : never;
    };
  }

  private Set<Row> candidates(Literal literal, Bindings known) {
    Set<Row> fewest = rows.all(literal.relation());
    for (int column = 0; column < literal.arguments().size(); column++) {
      Term term = literal.arguments().get(column);
      Value value = known.determines(term) ? known.value(term) : null;
      Set<Row> some = value == null ? fewest : rows.with(literal.relation(), column, value);
      fewest = some.size() < fewest.size() ? some : fewest;
    }
    return fewest;
  }

  private boolean join(Literal literal, List<BodyItem> rest, Bindings known) {
    for (Row row : candidates(literal, known)) {
      matched.put(literal, new Fact(literal.relation(), row));
      if (bind(literal.arguments(), row.values(), rest, known)) {
        return true;
      }
    }
    return false;
  }

  private boolean isAbsent(Literal literal, Bindings known) {
    return literal.arguments().stream().allMatch(term -> isDefined(term, known))
        && candidates(literal, known).stream()
            .noneMatch(row -> matches(literal.arguments(), row.values(), known));
  }

  private static boolean isDefined(Term pattern, Bindings known) {
    return switch (pattern) {
      case Term.Tuple tuple -> tuple.elements().stream().allMatch(one -> isDefined(one, known));
      case Term.Arithmetic _, Term.Extremum _, Term.Call _ -> known.value(pattern) != null;
      default -> true;
    };
  }

  private boolean matches(List<Term> patterns, List<Value> values, Bindings known) {
    visit.run();
    List<BodyItem.Comparison> computed = new ArrayList<>();
    Bindings all = known.match(patterns, values, (term, value) -> computed.add(equal(term, value)));
    return all != null && computed.stream().allMatch(comparison -> all.holds(comparison));
  }

  private List<Term> arguments(Literal call) {
    int count = Objects.requireNonNull(functions.get(call.relation())).arguments().size();
    return call.arguments().subList(0, count);
  }

  private boolean call(Literal literal, List<BodyItem> rest, Bindings known) {
    List<Term> arguments = arguments(literal);
    if (known.values(arguments).isEmpty()) {
      return false;
    }
    List<Term> patterns = literal.arguments().subList(arguments.size(), literal.arguments().size());
    Optional<List<Value>> results = known.call(literal.relation(), arguments);
    if (literal.negated()) {
      return (results.isEmpty() || !matches(patterns, results.get(), known)) && solve(rest, known);
    }
    return results.isPresent() && bind(patterns, results.get(), rest, known);
  }

  private boolean range(BodyItem.Range range, List<BodyItem> rest, Bindings known) {
    if (!(known.value(range.low()) instanceof IntValue(long low)
        && known.value(range.high()) instanceof IntValue(long high))) {
      return false;
    }
    if (known.value(range.variable()) instanceof IntValue(long bound)) {
      return low <= bound && bound <= high && solve(rest, known);
    }
    for (long i = low; i <= high; i++) {
      if (bind(range.variable(), Value.of(i), rest, known)) {
        return true;
      }
      if (i == Long.MAX_VALUE) {
        break;
      }
    }
    return false;
  }

  private boolean element(BodyItem.Element element, List<BodyItem> rest, Bindings known) {
    if (!(known.value(element.set()) instanceof SetValue(List<Value> elements))) {
      return false;
    }
    Value bound = known.value(element.pattern());
    return bound != null
        ? elements.contains(bound) && solve(rest, known)
        : elements.stream().anyMatch(each -> bind(element.pattern(), each, rest, known));
  }

  private boolean bind(Term pattern, @Nullable Value value, List<BodyItem> rest, Bindings known) {
    return value != null && bind(List.of(pattern), List.of(value), rest, known);
  }

  private boolean bind(
      List<Term> patterns, List<Value> values, List<BodyItem> rest, Bindings known) {
    visit.run();
    List<BodyItem> items = new ArrayList<>(rest);
    Bindings more = known.match(patterns, values, (term, value) -> items.add(equal(term, value)));
    return more != null && solve(items, more);
  }

  private static BodyItem.Comparison equal(Term term, Value value) {
    return new BodyItem.Comparison(
        BodyItem.Comparator.EQUAL, term, new Term.Constant(value, Span.NONE), Span.NONE);
  }
}
