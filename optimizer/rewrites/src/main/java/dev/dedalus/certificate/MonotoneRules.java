package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that one half of a part is monotone: once it derives a fact, the fact holds from then on.
 *
 * <ul>
 *   <li>No rule negates a changing relation, deletes rows or uses a timer.
 *   <li>A rule reads only {@link CarriedRelations} and relations that this half alone derives. It
 *       may read an arrival, or another relation of the other half, only to insert it into a
 *       grow-only table or register.
 *   <li>A rule uses a {@code count}, a {@code max} or a register ({@link Maxima}) only to test that
 *       it is greater than, or at least, some other value. Such a test stays true.
 * </ul>
 *
 * <p>The results of rules that depend on {@code new} hold for only one tick, so {@link NewRowRules}
 * has further conditions for them.
 */
final class MonotoneRules {
  private final PartView view;
  private final List<CheckedRule> rules;
  private final CarriedRelations carried;
  private final Set<String> foreign;
  private final Maxima maxima;
  private final NewRowRules novelties;
  private final Set<String> grown = new TreeSet<>();

  /**
   * Prepares the check of one half.
   *
   * @param foreign the relations that this half reads and the other half derives
   */
  MonotoneRules(
      PartView view, List<CheckedRule> rules, CarriedRelations carried, Set<String> foreign) {
    this.view = view;
    this.rules = rules;
    this.carried = carried;
    this.foreign = foreign;
    this.maxima = new Maxima(view, rules, foreign);
    this.novelties = new NewRowRules(view, rules, carried, maxima.registers());
    rules.stream()
        .filter(rule -> !aggregates(rule).isEmpty() && !maxima.hold(rule))
        .forEach(rule -> grown.add(rule.rule().head().relation()));
  }

  /** Requires that every rule of the half is monotone. */
  void require() throws UnprovenException {
    for (CheckedRule rule : rules) {
      requireKind(rule);
    }
    for (CheckedRule rule : rules) {
      if (novelties.telling().contains(rule)) {
        novelties.requireAlone(rule);
      }
      if (!novelties.define(rule) && !maxima.hold(rule)) {
        requireGrowing(rule);
        for (BodyItem.Literal literal : view.changing(rule)) {
          requireLasting(rule, literal);
        }
        requireComparisons(rule);
      }
    }
  }

  /** The names of the registers and of the relations that hold an aggregate, in order. */
  List<String> thresholds() {
    Set<String> names = new TreeSet<>(grown);
    names.addAll(maxima.registers());
    return List.copyOf(names);
  }

  /**
   * Checks S1 for the messages that depend on {@code new}. Two rows that were new in one tick may
   * now be new in different steps, which must not turn one message into two.
   *
   * @param halves the monotone halves of the step
   * @return the expected evidence
   */
  static SortedMap<String, List<String>> requireToldOnce(
      PartView view, List<MonotoneRules> halves, StatedStep step) throws UnprovenException {
    Set<String> tables = new TreeSet<>();
    Set<String> found = new TreeSet<>();
    List<CheckedRule> telling = new ArrayList<>();
    for (MonotoneRules half : halves) {
      tables.addAll(half.novelties.tables());
      found.addAll(half.novelties.found());
      telling.addAll(half.novelties.telling());
    }
    if (found.isEmpty()) {
      return new TreeMap<>();
    }
    SortedMap<String, List<String>> evidence =
        new DuplicateArgument(view, telling, found, step).check();
    evidence.put("firstRows", List.copyOf(tables));
    return evidence;
  }

  private static List<Term.Aggregate> aggregates(CheckedRule rule) {
    List<Term.Aggregate> aggregates = new ArrayList<>();
    for (Term column : rule.rule().head().arguments()) {
      if (column instanceof Term.Aggregate aggregate) {
        aggregates.add(aggregate);
      }
    }
    return aggregates;
  }

  private void requireKind(CheckedRule rule) throws UnprovenException {
    switch (rule.rule().kind()) {
      case NOW, SEND -> {}
      case NEXT -> {
        if (!CarriedRelations.isCarrying(rule) && !maxima.hold(rule) && !novelties.define(rule)) {
          boolean ends =
              rule.written().filter(written -> reads(written, rule)).isPresent()
                  || rule.rule().head().relation().endsWith(GeneratedNames.SEEN);
          throw UnprovenException.head(
              ends ? "monotone" : "persistence",
              rule,
              rule.id() + " does not retain its rows permanently");
        }
      }
      case FORGET -> throw UnprovenException.head("monotone", rule, rule.id() + " deletes rows");
      case AFTER -> throw UnprovenException.head("S10", rule, rule.id() + " is a timer");
    }
  }

  private static boolean reads(Rule written, CheckedRule rule) {
    return written.body().stream()
        .anyMatch(item ->
            item instanceof BodyItem.Literal literal
                && literal.relation().equals(rule.rule().head().relation()));
  }

  private static void requireGrowing(CheckedRule rule) throws UnprovenException {
    List<Term.Aggregate> aggregates = aggregates(rule);
    boolean grows =
        aggregates.isEmpty()
            || (rule.rule().kind() == Rule.Kind.NOW
                && aggregates.size() == 1
                && Set.of(Term.AggregateKind.COUNT, Term.AggregateKind.MAX)
                    .contains(aggregates.getFirst().kind()));
    if (!grows) {
      throw UnprovenException.head(
          "monotone", rule, rule.id() + " has an aggregate that may decrease, or that is sent");
    }
  }

  private void requireLasting(CheckedRule rule, BodyItem.Literal read) throws UnprovenException {
    String name = read.relation();
    if (read.negated()) {
      throw UnprovenException.literal(
          "monotone", read, rule.id() + " negates a non-constant relation");
    }
    if (view.is(name, Relation.Kind.TIMER)) {
      throw UnprovenException.literal("S10", read, rule.id() + " reads a timer");
    }
    boolean lasts =
        view.isArrival(name)
            ? becomesRow(rule)
            : carried.contains(name) || !foreign.contains(name) || onlyBecomesRows(name);
    if (!lasts) {
      throw UnprovenException.literal(
          "persistence", read, rule.id() + " reads facts that last only one tick");
    }
  }

  /** Whether {@link #becomesRow} holds for every rule of the part that reads a relation. */
  private boolean onlyBecomesRows(String relation) {
    return GeneratedNames.isWritten(relation)
        && view.part().rules().stream()
            .filter(rule -> rule.reads(relation))
            .allMatch(this::becomesRow);
  }

  /** Whether a rule only inserts its one changing literal into a grow-only table or register. */
  private boolean becomesRow(CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.NOW
        && aggregates(rule).isEmpty()
        && view.changing(rule).size() == 1
        && (carried.contains(rule.rule().head().relation())
            || maxima.registers().contains(rule.rule().head().relation()));
  }

  /**
   * Requires that a rule ignores the chosen columns of registers, and uses a growing value only in
   * comparisons that stay true as it grows.
   */
  private void requireComparisons(CheckedRule rule) throws UnprovenException {
    for (BodyItem.Literal literal : rule.literals()) {
      for (int place : maxima.replaced(literal.relation())) {
        if (!(literal.arguments().get(place) instanceof Term.Wildcard)) {
          throw UnprovenException.literal(
              "monotone", literal, rule.id() + " uses a value that a register may overwrite");
        }
      }
      for (int place : aggregated(literal.relation())) {
        Term value = literal.arguments().get(place);
        boolean ignored = value instanceof Term.Wildcard;
        if (!ignored
            && !(value instanceof Term.Variable variable
                && isLowerBounded(rule, variable.name()))) {
          throw UnprovenException.literal(
              "monotone",
              literal,
              rule.id() + " depends on the exact value of a growing aggregate");
        }
      }
    }
  }

  private Set<Integer> aggregated(String relation) {
    Set<Integer> places = new TreeSet<>();
    maxima.value(relation).ifPresent(places::add);
    if (!grown.contains(relation)) {
      return places;
    }
    for (CheckedRule rule : rules) {
      List<Term> head = rule.rule().head().arguments();
      for (int i = 0; i < head.size(); i++) {
        if (rule.rule().head().relation().equals(relation)
            && head.get(i) instanceof Term.Aggregate) {
          places.add(i);
        }
      }
    }
    return places;
  }

  private static boolean isLowerBounded(CheckedRule rule, String name) {
    List<Term> elsewhere = new ArrayList<>(TermTree.of(rule.rule().head()));
    for (BodyItem item : rule.rule().body()) {
      if (item instanceof BodyItem.Comparison test
          && isName(larger(test), name)
          && !mentions(List.of(smaller(test)), name)) {
        continue;
      }
      elsewhere.addAll(TermTree.of(item));
    }
    return TermTree.all(elsewhere).stream().filter(term -> isName(term, name)).count() == 1;
  }

  private static Term larger(BodyItem.Comparison test) {
    return switch (test.comparator()) {
      case GREATER, GREATER_OR_EQUAL -> test.left();
      case LESS, LESS_OR_EQUAL -> test.right();
      case EQUAL, NOT_EQUAL -> new Term.Wildcard(test.span());
    };
  }

  private static Term smaller(BodyItem.Comparison test) {
    return larger(test).equals(test.left()) ? test.right() : test.left();
  }

  private static boolean mentions(List<Term> terms, String name) {
    return TermTree.all(terms).stream().anyMatch(term -> isName(term, name));
  }

  private static boolean isName(Term term, String name) {
    return term instanceof Term.Variable variable && variable.name().equals(name);
  }
}
