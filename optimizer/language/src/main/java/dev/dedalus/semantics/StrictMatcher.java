package dev.dedalus.semantics;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Matches a checked body by backtracking, with the exact arithmetic of a {@code service}. An item
 * whose expression fails is passed over, with all items that need its variables, so the result does
 * not depend on the order of the body.
 */
public final class StrictMatcher {
  /** The limit of the partial matches of one body. */
  public static final long STEPS_MAX = 10_000_000;

  private final CheckedProgram program;
  private final FunctionRegistry functions;
  private final BodyFlow flow;

  /** An expression that has failed. */
  public record Fault(Term expression) {
    /** Returns a clause such as {@code `a + b` overflows}. */
    public String cause() {
      String verb =
          switch (expression) {
            case Term.Arithmetic one when one.operator() == Term.Operator.DIVIDE ->
                "divides by zero or overflows";
            case Term.Arithmetic one when one.operator() == Term.Operator.REMAINDER ->
                "divides by zero";
            case Term.Call _ -> "has no value";
            default -> "overflows";
          };
      return "`"
          + GeneratedNames.withMembers(Printer.print(expression)).replace(FunctionRegistry.SELF, "")
          + "` "
          + verb;
    }
  }

  /** A row of a relation, or a row that a fault has left with unknown columns. */
  public record Candidate(List<Optional<Value>> columns, Optional<Fault> fault) {
    /** Returns a whole row. */
    public static Candidate of(List<Value> row) {
      return new Candidate(row.stream().map(Optional::of).toList(), Optional.empty());
    }
  }

  /** Values that satisfy a body, except for the items that need the result of a fault. */
  public final class Match {
    private final Map<String, Value> values = new HashMap<>();
    private final List<BodyItem> open = new ArrayList<>();
    private Optional<Fault> fault = Optional.empty();

    private Match() {}

    private Match copy() {
      Match copy = new Match();
      copy.values.putAll(values);
      copy.open.addAll(open);
      copy.fault = fault;
      return copy;
    }

    /** Returns the first fault of the body, or of a later call of {@link #value}. */
    public Optional<Fault> fault() {
      return fault;
    }

    /** Evaluates a term. The result is empty if it fails, or needs the result of a fault. */
    public Optional<Value> value(Term term) {
      return switch (term) {
        case Term.Variable variable -> Optional.ofNullable(values.get(variable.name()));
        case Term.Named named -> Optional.of(named.value());
        case Term.Constant constant -> Optional.of(constant.value());
        default ->
            values(TermTree.children(term))
                .flatMap(operands -> {
                  Optional<Value> result = apply(term, operands);
                  fault =
                      fault.or(() -> Optional.of(new Fault(term)).filter(_ -> result.isEmpty()));
                  return result;
                });
      };
    }

    /** Evaluates several terms. An aggregate gives the tuple of its operands. */
    public Optional<List<Value>> values(List<Term> terms) {
      List<Value> all = new ArrayList<>();
      for (Term term : terms) {
        value(term).ifPresent(all::add);
      }
      return all.size() == terms.size() ? Optional.of(all) : Optional.empty();
    }

    private Optional<Match> with(List<Term> patterns, Candidate row) {
      Match next = copy();
      next.fault = fault.or(row::fault);
      for (int i = 0; i < patterns.size(); i++) {
        if (row.columns().get(i).isPresent()
            && !next.unify(patterns.get(i), row.columns().get(i).get())) {
          return Optional.empty();
        }
      }
      return Optional.of(next);
    }

    /**
     * An expression in a pattern becomes a comparison, because its variables may be bound later.
     */
    private boolean unify(Term pattern, Value value) {
      return switch (pattern) {
        case Term.Wildcard _ -> true;
        case Term.Variable variable ->
            values.computeIfAbsent(variable.name(), _ -> value).equals(value);
        case Term.Tuple(List<Term> elements, _) ->
            IntStream.range(0, elements.size())
                .allMatch(
                    i -> unify(elements.get(i), ((Value.TupleValue) value).elements().get(i)));
        case Term.Named _, Term.Constant _ -> value(pattern).orElseThrow().equals(value);
        default ->
            open.add(
                new BodyItem.Comparison(
                    BodyItem.Comparator.EQUAL,
                    pattern,
                    new Term.Constant(value, Span.NONE),
                    Span.NONE));
      };
    }

    /** Replaces the expressions in a pattern by their values, and keeps those that fail. */
    private Term evaluated(Term term) {
      return TermTree.isComputed(term)
          ? value(term).<Term>map(value -> new Term.Constant(value, Span.NONE)).orElse(term)
          : TermTree.replaceChildren(term, this::evaluated);
    }
  }

  /** A body has more than {@link #STEPS_MAX} partial matches. */
  public static final class LimitException extends RuntimeException {
    LimitException() {
      super("a rule takes more than " + STEPS_MAX + " steps");
    }
  }

  /** Creates a matcher for the rules of a program. */
  public StrictMatcher(CheckedProgram program) {
    this.program = program;
    this.functions = DeclaredFunctions.of(program, FunctionRegistry.INSTALLED);
    this.flow = BodyFlow.of(program);
  }

  /**
   * Finds all matches of a body.
   *
   * @param rows returns the rows of a relation
   * @throws LimitException if that takes too long
   * @throws dev.dedalus.function.FunctionException if a function throws
   */
  public void match(
      List<BodyItem> body, Function<String, List<Candidate>> rows, Consumer<Match> found) {
    Set<String> bound = flow.binds(body);
    Match start = new Match();
    start.open.addAll(body);
    Deque<Iterator<Match>> path = new ArrayDeque<>(List.of(List.of(start).iterator()));
    for (long steps = 0; !path.isEmpty(); steps++) {
      if (steps > STEPS_MAX) {
        throw new LimitException();
      }
      if (!path.getLast().hasNext()) {
        path.removeLast();
        continue;
      }
      Match match = path.getLast().next();
      Optional<BodyItem> next =
          match.open.stream()
              .filter(item -> isReady(item, match, bound))
              .min(Comparator.comparingInt(this::cost));
      if (next.isEmpty()) {
        found.accept(match);
      } else {
        match.open.remove(next.get());
        path.add(extend(next.get(), match, rows).iterator());
      }
    }
  }

  private boolean isReady(BodyItem item, Match match, Set<String> bound) {
    Set<String> needed =
        item instanceof BodyItem.Literal literal && !literal.negated()
            ? BodyFlow.names(inputs(literal))
            : flow.uses(item);
    return needed.stream().filter(bound::contains).allMatch(match.values::containsKey);
  }

  /** Tests come first. Calls and ranges come last, because other items may guard them. */
  private int cost(BodyItem item) {
    if (item instanceof BodyItem.Literal literal) {
      return program.functions().containsKey(literal.relation()) ? 3 : literal.negated() ? 0 : 2;
    }
    boolean calls = TermTree.all(TermTree.of(item)).stream().anyMatch(Term.Call.class::isInstance);
    return item instanceof BodyItem.Range
        ? 4
        : calls ? 3 : item instanceof BodyItem.Element ? 1 : 0;
  }

  private List<Term> inputs(BodyItem.Literal literal) {
    return literal.arguments().subList(0, flow.inputs().applyAsInt(literal.relation()));
  }

  private Stream<Match> extend(
      BodyItem written, Match match, Function<String, List<Candidate>> rows) {
    if (written instanceof BodyItem.Literal literal && !literal.negated()) {
      return matches(literal, match, rows);
    }
    BodyItem item = TermTree.replace(written, match::evaluated);
    if (TermTree.all(TermTree.of(item)).stream().anyMatch(TermTree::isComputed)) {
      return Stream.of(match);
    }
    Function<Term, Value> value = term -> match.value(term).orElseThrow();
    return switch (item) {
      case BodyItem.Literal negated -> absent(negated, match, rows);
      case BodyItem.Comparison test ->
          Stream.of(match)
              .filter(_ ->
                  holds(
                      test.comparator(),
                      value.apply(test.left()).compareTo(value.apply(test.right()))));
      case BodyItem.Binding binding ->
          each(binding.pattern(), Stream.of(value.apply(binding.expression())), match);
      case BodyItem.Element element ->
          each(
              element.pattern(),
              ((Value.SetValue) value.apply(element.set())).elements().stream(),
              match);
      case BodyItem.Range range -> {
        long low = number(value.apply(range.low()));
        long high = number(value.apply(range.high()));
        Optional<Long> given = match.value(range.variable()).map(StrictMatcher::number);
        yield each(
            range.variable(),
            LongStream.rangeClosed(
                    Math.max(low, given.orElse(low)), Math.min(high, given.orElse(high)))
                .mapToObj(Value::of),
            match);
      }
    };
  }

  private static Stream<Match> each(Term pattern, Stream<Value> values, Match match) {
    return values.flatMap(
        value -> match.with(List.of(pattern), Candidate.of(List.of(value))).stream());
  }

  private Stream<Match> matches(
      BodyItem.Literal literal, Match match, Function<String, List<Candidate>> rows) {
    List<Term> columns = literal.arguments();
    if (!program.functions().containsKey(literal.relation())) {
      return rows.apply(literal.relation()).stream()
          .flatMap(row -> match.with(columns, row).stream());
    }
    return match
        .values(inputs(literal))
        .map(arguments ->
            call(literal.relation(), arguments)
                .flatMap(results ->
                    match.with(
                        columns.subList(arguments.size(), columns.size()), Candidate.of(results)))
                .stream())
        .orElseGet(() -> Stream.of(match));
  }

  private Stream<Match> absent(
      BodyItem.Literal literal, Match match, Function<String, List<Candidate>> rows) {
    Match probe = match.copy();
    probe.fault = Optional.empty();
    List<Match> present = matches(literal, probe, rows).toList();
    Optional<Fault> fault = present.stream().flatMap(one -> one.fault.stream()).findFirst();
    match.fault = match.fault.or(() -> fault);
    return present.isEmpty() || fault.isPresent() ? Stream.of(match) : Stream.empty();
  }

  private Optional<List<Value>> call(String function, List<Value> arguments) {
    return functions.find(function).orElseThrow().apply(arguments);
  }

  private Optional<Value> apply(Term term, List<Value> operands) {
    return switch (term) {
      case Term.Arithmetic one ->
          exact(one.operator(), number(operands.getFirst()), number(operands.getLast()));
      case Term.Extremum one ->
          Optional.of(one.max() ? Collections.max(operands) : Collections.min(operands));
      case Term.Call one -> call(one.function(), operands).map(List::getFirst);
      default -> Optional.of(new Value.TupleValue(operands));
    };
  }

  private static Optional<Value> exact(Term.Operator operator, long a, long b) {
    try {
      return Optional.of(
          Value.of(
              switch (operator) {
                case ADD -> Math.addExact(a, b);
                case SUBTRACT -> Math.subtractExact(a, b);
                case MULTIPLY -> Math.multiplyExact(a, b);
                case DIVIDE -> Math.divideExact(a, b);
                case REMAINDER -> a % b;
              }));
    } catch (ArithmeticException failed) {
      return Optional.empty();
    }
  }

  private static long number(Value value) {
    return ((Value.IntValue) value).value();
  }

  private static boolean holds(BodyItem.Comparator comparator, int order) {
    return switch (comparator) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case LESS -> order < 0;
      case LESS_OR_EQUAL -> order <= 0;
      case GREATER -> order > 0;
      case GREATER_OR_EQUAL -> order >= 0;
    };
  }
}
