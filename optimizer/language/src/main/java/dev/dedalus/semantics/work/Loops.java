package dev.dedalus.semantics.work;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Function;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nested loops of one rule, in about the order in which the engine joins its body. A loop is an
 * item that can match many rows or elements. An inner loop is harmless if the outer ones select its
 * rows, as in {@code orders(o), lines(o, l)}.
 */
final class Loops {

  /** Two loops of which the inner one visits the same rows again and again. */
  record Product(BodyItem outer, BodyItem inner) {}

  private final Rule rule;
  private final Context context;
  private final Set<String> bound = new HashSet<>();

  /** The bound variables that take many values for one request. */
  private final Set<String> varying = new HashSet<>();

  /** The variables that determine the current row of each loop. */
  private final Set<String> identifying = new HashSet<>();

  private final List<BodyItem> loops = new ArrayList<>();
  private final List<Product> products = new ArrayList<>();
  private final List<BodyItem.Range> ranges = new ArrayList<>();

  /**
   * The surroundings of a rule.
   *
   * @param shapes a relation without a shape is small
   * @param service present in a replicated component. Other components declare few keys, so any
   *     bound column of their relations counts as one.
   */
  record Context(
      CheckedProgram program, Optional<ReplicatedService> service, Map<String, Shape> shapes) {}

  Loops(Rule rule, Context context) {
    this.rule = rule;
    this.context = context;
    List<BodyItem> open = new ArrayList<>(rule.body());
    open.removeIf(item ->
        item instanceof BodyItem.Comparison
            || (item instanceof BodyItem.Literal literal && literal.negated()));
    rule.literals().forEach(this::bindShardKey);
    while (!open.isEmpty()) {
      BodyItem next = open.stream().max(Comparator.comparingInt(this::rank)).orElseThrow();
      open.remove(next);
      join(next);
    }
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Comparison test) {
        test.negatedElement().ifPresent(this::search);
      }
    }
  }

  Optional<Product> product() {
    return products.stream().findFirst();
  }

  /** Returns the ranges that are enumerated, and not only tested. */
  List<BodyItem.Range> ranges() {
    return List.copyOf(ranges);
  }

  /** Returns the shape of the rows that the rule derives. */
  Shape head(FieldFlow flow) {
    List<Term> columns = rule.head().arguments();
    List<Term> group = columns.stream().filter(term -> !(term instanceof Term.Aggregate)).toList();
    Set<String> keyVariables = names(group).containsAll(identifying) ? identifying : varying;
    Set<Integer> key = where(columns, term -> group.contains(term) && mentions(term, keyVariables));
    Map<Integer, FieldSum> fields = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      fields.put(i, flow.unbounded(columns.get(i)));
    }
    fields.values().removeIf(FieldSum.NONE::equals);
    return new Shape(
        key,
        where(
            columns, term -> !key.isEmpty() && (!group.contains(term) || mentions(term, varying))),
        where(
            columns,
            term -> term instanceof Term.Aggregate one && one.kind() == Term.AggregateKind.INDEX),
        fields);
  }

  /** A request sees one shard key, also through a view. */
  private void bindShardKey(BodyItem.Literal literal) {
    context
        .service()
        .flatMap(service -> service.table(literal.relation()))
        .ifPresent(table ->
            table
                .shardKey()
                .ifPresent(key -> bound.addAll(names(List.of(literal.arguments().get(key))))));
  }

  /** Returns how early an item is joined, greater first. */
  private int rank(BodyItem item) {
    if (!inputs(item).stream().allMatch(this::isBound)) {
      return 0;
    }
    return switch (item) {
      case BodyItem.Range range when !isBound(range.variable()) -> 2;
      case BodyItem.Element _ when isLoop(item) -> 3;
      case BodyItem.Literal literal when isLoop(item) -> {
        int known = where(literal.arguments(), term -> mentions(term, bound)).size();
        yield known == 0 ? 1 : 3 + known;
      }
      default -> Integer.MAX_VALUE;
    };
  }

  private List<Term> inputs(BodyItem item) {
    List<Term> terms = TermTree.of(item);
    if (item instanceof BodyItem.Literal literal) {
      Function function = context.program().functions().get(literal.relation());
      return terms.subList(0, function == null ? 0 : function.arguments().size());
    }
    return terms.subList(1, terms.size());
  }

  private void join(BodyItem item) {
    List<Term> terms = TermTree.of(item);
    if (item instanceof BodyItem.Range range && !isBound(range.variable())) {
      ranges.add(range);
    }
    if (isLoop(item)) {
      repeating(item).ifPresent(outer -> products.add(new Product(outer, item)));
      loops.add(item);
      if (item instanceof BodyItem.Literal literal) {
        varying.addAll(unbound(columns(literal, shape(literal).varying())));
        identifying.addAll(unbound(columns(literal, shape(literal).key())));
      } else {
        varying.addAll(unbound(terms));
        identifying.addAll(unbound(terms));
      }
    } else if (item instanceof BodyItem.Element test) {
      search(test);
    } else if (terms.stream().anyMatch(term -> mentions(term, varying))) {
      varying.addAll(unbound(terms));
    }
    bound.addAll(names(terms));
  }

  /** A set has no index, so a test of membership reads its elements. */
  private void search(BodyItem.Element test) {
    if (mentions(test.pattern(), varying)) {
      repeating(test).ifPresent(outer -> products.add(new Product(outer, test)));
    }
  }

  /** An item that binds nothing stops at its first match. */
  private boolean isLoop(BodyItem item) {
    return !unbound(TermTree.of(item)).isEmpty()
        && (item instanceof BodyItem.Element
            || (item instanceof BodyItem.Literal literal && !findsFewRows(literal)));
  }

  private boolean findsFewRows(BodyItem.Literal literal) {
    return columns(literal, shape(literal).key()).stream().allMatch(this::isBound)
        || (context.service().isEmpty()
            && columns(literal, shape(literal).varying()).stream().anyMatch(this::isBound))
        || columns(literal, shape(literal).numbered()).stream()
            .anyMatch(number -> isBound(number) || limits(number, _ -> true) > 0);
  }

  /** Returns an outer loop for whose rows an item visits the same rows again. */
  private Optional<BodyItem> repeating(BodyItem item) {
    List<Term> terms = TermTree.of(item);
    if (item instanceof BodyItem.Element inner) {
      return loops.stream()
          .filter(outer ->
              !mentions(inner.set(), varying)
                  || (outer instanceof BodyItem.Element same && same.set().equals(inner.set())))
          .findFirst();
    }
    if (terms.stream().anyMatch(this::isNarrowed)) {
      return Optional.empty();
    }
    BodyItem.Literal inner = (BodyItem.Literal) item;
    Set<Integer> selecting = where(terms, term -> mentions(term, varying));
    return loops.stream()
        .filter(outer ->
            selecting.isEmpty()
                || (outer instanceof BodyItem.Literal same
                    && same.relation().equals(inner.relation())
                    && columns(same, selecting).equals(columns(inner, selecting))))
        .findFirst();
  }

  /** Whether an ordered scan of a column reads only a window, or the first row beyond a bound. */
  private boolean isNarrowed(Term column) {
    boolean takesFirst =
        rule.head().arguments().stream()
            .anyMatch(term ->
                term instanceof Term.Aggregate one
                    && switch (one.kind()) {
                      case MIN, MAX, CHOOSE, INDEX -> true;
                      case COUNT, SUM, COLLECT -> false;
                    });
    return !isBound(column)
        && limits(column, limit -> mentions(limit, varying)) >= (takesFirst ? 1 : 2);
  }

  /** Counts the lower and upper limits that the body gives a column. */
  private long limits(Term column, Predicate<Term> counts) {
    return rule.body().stream().flatMap(item -> limitsIn(item, column)).filter(counts).count();
  }

  private static Stream<Term> limitsIn(BodyItem item, Term column) {
    return switch (item) {
      case BodyItem.Comparison test
          when test.comparator() != BodyItem.Comparator.NOT_EQUAL
              && TermTree.of(test).contains(column) ->
          Stream.of(test.left().equals(column) ? test.right() : test.left());
      case BodyItem.Range range when range.variable().equals(column) ->
          Stream.of(range.low(), range.high());
      case BodyItem.Literal prefix
          when prefix.relation().endsWith("starts_with")
              && prefix.arguments().indexOf(column) == 0 ->
          prefix.arguments().stream().skip(1).flatMap(text -> Stream.of(text, text));
      default -> Stream.empty();
    };
  }

  private Shape shape(BodyItem.Literal literal) {
    return context.shapes().getOrDefault(literal.relation(), Shape.SMALL);
  }

  private boolean isBound(Term term) {
    return !(term instanceof Term.Wildcard) && unbound(List.of(term)).isEmpty();
  }

  private List<String> unbound(List<Term> terms) {
    return names(terms).stream().filter(name -> !bound.contains(name)).toList();
  }

  private static boolean mentions(Term term, Set<String> variables) {
    return !Collections.disjoint(variables, names(List.of(term)));
  }

  private static Set<String> names(List<Term> terms) {
    return TermTree.variables(terms).keySet();
  }

  private static List<Term> columns(BodyItem.Literal literal, Set<Integer> numbers) {
    return numbers.stream().sorted().map(literal.arguments()::get).toList();
  }

  private static Set<Integer> where(List<Term> columns, Predicate<Term> holds) {
    return IntStream.range(0, columns.size())
        .filter(i -> holds.test(columns.get(i)))
        .boxed()
        .collect(Collectors.toSet());
  }
}
