package dev.dedalus.gate;

import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One inference of the {@link EscapeTest}: if a row of a literal changes, then a row of the rule's
 * head may change. Of the other items, only copies, comparisons and bindings count.
 *
 * @param conditions those items, with the names of channels for copies. Literals that bind
 *     variables come first.
 */
record Trigger(BodyItem.Literal literal, Rule.Head head, List<BodyItem> conditions) {
  /** A larger copy counts only if the test knows a whole row. */
  static final int SCANNED_ROWS_MAX = 64;

  /**
   * Creates the inference for a literal of a rule.
   *
   * @param copies the channel of each relation that is a copy
   */
  static Trigger of(BodyItem.Literal literal, Rule rule, Map<String, String> copies) {
    List<BodyItem> conditions = new ArrayList<>();
    List<BodyItem> tests = new ArrayList<>();
    for (BodyItem.Literal read : rule.literals()) {
      String channel = copies.get(read.relation());
      if (channel != null) {
        BodyItem.Literal copy = BodyItem.Literal.of(channel, read.arguments(), read.span());
        (read.negated() ? tests : conditions).add(read.negated() ? copy.negation() : copy);
      }
    }
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Binding binding && isStored(binding.expression())) {
        conditions.add(item);
      } else if (item instanceof BodyItem.Comparison) {
        tests.add(item);
      }
    }
    Set<String> knowable = new HashSet<>(variables(TermTree.of(conditions)));
    knowable.addAll(variables(literal.arguments()));
    tests.stream()
        .filter(test -> knowable.containsAll(variables(TermTree.of(test))))
        .forEach(conditions::add);
    return new Trigger(literal, rule.head(), conditions);
  }

  /** Whether a term has only values that some row has, so that the test sees finitely many. */
  private static boolean isStored(Term term) {
    return TermTree.all(List.of(term)).stream()
        .noneMatch(part -> TermTree.isComputed(part) || part instanceof Term.Aggregate);
  }

  private static Set<String> variables(List<Term> terms) {
    return TermTree.variables(terms).keySet();
  }

  /** The channels of the copies that the conditions read. */
  Stream<String> copies() {
    return conditions.stream()
        .flatMap(item ->
            item instanceof BodyItem.Literal copy ? Stream.of(copy.relation()) : Stream.empty());
  }

  /** Returns the columns of the literal that decide a condition, or one of these of the head. */
  List<Integer> decisiveColumns(Set<Integer> ofHead) {
    Set<String> decisive = new HashSet<>(variables(TermTree.of(conditions)));
    ofHead.forEach(column -> decisive.addAll(variables(List.of(head.arguments().get(column)))));
    return IntStream.range(0, literal.arguments().size())
        .filter(column ->
            switch (literal.arguments().get(column)) {
              case Term.Wildcard _ -> false;
              case Term.Variable(String name, _) -> decisive.contains(name);
              default -> true;
            })
        .boxed()
        .toList();
  }

  /**
   * Returns the rows of the head that may change, each as its known values by column.
   *
   * @param changed the same for the row of the literal
   * @param wanted the columns of the head that matter
   */
  List<Map<Integer, Value>> infer(Map<Integer, Value> changed, Set<Integer> wanted, Copies copies) {
    PartialMatch start = new PartialMatch();
    if (!changed.entrySet().stream()
        .allMatch(
            column -> start.tryBind(literal.arguments().get(column.getKey()), column.getValue()))) {
      return List.of();
    }
    List<PartialMatch> matches = List.of(start);
    for (BodyItem condition : conditions) {
      List<PartialMatch> next =
          matches.stream()
              .flatMap(match -> satisfying(condition, match, copies))
              .limit(SCANNED_ROWS_MAX + 1)
              .toList();
      matches = next.size() > SCANNED_ROWS_MAX ? matches : next;
    }
    return matches.stream().map(match -> headOf(match, wanted)).toList();
  }

  private static Stream<PartialMatch> satisfying(
      BodyItem condition, PartialMatch match, Copies copies) {
    return switch (condition) {
      case BodyItem.Literal copy -> satisfying(copy, match, copies.rows(copy.relation()));
      case BodyItem.Binding(Term pattern, Term expression, _) ->
          match
              .value(expression)
              .map(value -> match.with(List.of(pattern), Row.of(value)).stream())
              .orElse(Stream.of(match));
      case BodyItem.Comparison comparison when !match.mayHold(comparison) -> Stream.empty();
      default -> Stream.of(match);
    };
  }

  private static Stream<PartialMatch> satisfying(
      BodyItem.Literal copy, PartialMatch match, Set<Row> rows) {
    Optional<List<Value>> whole = match.values(copy.arguments());
    if (whole.isPresent()) {
      return Stream.of(match).filter(_ -> rows.contains(Row.of(whole.get())) != copy.negated());
    }
    if (rows.size() > SCANNED_ROWS_MAX
        || (copy.negated() && !copy.arguments().stream().allMatch(match::decides))) {
      return Stream.of(match);
    }
    List<PartialMatch> found =
        rows.stream().flatMap(row -> match.with(copy.arguments(), row).stream()).toList();
    return copy.negated() ? Stream.of(match).filter(_ -> found.isEmpty()) : found.stream();
  }

  /** One more row can change the {@code index()} of any other. */
  private Map<Integer, Value> headOf(PartialMatch match, Set<Integer> wanted) {
    Map<Integer, Value> columns = new TreeMap<>();
    if (head.arguments().stream()
        .noneMatch(term ->
            term instanceof Term.Aggregate(var kind, _, _, _)
                && kind == Term.AggregateKind.INDEX)) {
      for (int column : wanted) {
        Term term = head.arguments().get(column);
        match
            .value(term)
            .filter(_ -> isStored(term))
            .ifPresent(value -> columns.put(column, value));
      }
    }
    return columns;
  }
}
