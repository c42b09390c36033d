package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.aggregate;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.compare;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.tuple;
import static dev.dedalus.semantics.replicated.Trees.variable;
import static dev.dedalus.semantics.replicated.Trees.variables;
import static dev.dedalus.syntax.BodyItem.Comparator.GREATER_OR_EQUAL;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Generates the rules that tell when a waiting request could get another reply, although no row has
 * changed. Only an item that tests the time can cause that, and only while the rest of its body
 * matches.
 *
 * <pre>
 * next(j) :- take(q), jobs(q, j, due), now(t), due &lt;= t      alarm_at(min(due)) :- .., now(t), due &gt;= t
 * </pre>
 *
 * A test that cannot be solved for the time sets an alarm in a second.
 */
final class Alarms {
  private static final long POLL_MILLIS = 1_000;
  private static final Term NOW = variable(Names.PREFIX + "t");

  private final Handler handler;
  private final GeneratedRules out;
  private final RuleCopies copies;
  private final BodyFlow flow;

  /** The columns of each relation whose values move with the time. */
  private final Map<String, Set<Integer>> moving =
      new HashMap<>(
          Map.of(ReplicatedService.NOW, Set.of(0), ReplicatedService.REVISION, Set.of(0)));

  /** The moving variables of a rule, and the items that test them. */
  private record Uses(Set<String> variables, List<BodyItem> tests) {}

  Alarms(LoweredService service, Handler handler, GeneratedRules out) {
    this.handler = handler;
    this.out = out;
    this.copies = new RuleCopies(service, handler.isRead());
    this.flow = BodyFlow.of(service.written().typed());
  }

  void generate() {
    List<ServiceRule> rules = handler.rules().stream().filter(FailureRules::isWritten).toList();
    for (boolean grown = true; grown; ) {
      grown = false;
      for (ServiceRule rule : rules) {
        grown |= rule.effect() == ReplicatedService.Effect.DERIVE && propagate(rule.rule());
      }
    }
    rules.stream().map(ServiceRule::rule).forEach(this::guard);
  }

  private boolean propagate(Rule rule) {
    Set<String> variables = uses(rule).variables();
    List<Term> head = rule.head().arguments();
    List<Integer> columns =
        IntStream.range(0, head.size())
            .filter(i ->
                mentions(
                    head.get(i) instanceof Term.Aggregate ? head : List.of(head.get(i)), variables))
            .boxed()
            .toList();
    return moving.computeIfAbsent(rule.head().relation(), _ -> new HashSet<>()).addAll(columns);
  }

  private Uses uses(Rule rule) {
    Set<String> variables = new HashSet<>();
    List<BodyItem> tests = new ArrayList<>();
    Map<BodyItem, List<Term>> rest = new LinkedHashMap<>();
    rule.body().forEach(item -> rest.put(item, new ArrayList<>(TermTree.of(item))));
    for (BodyItem.Literal read : rule.literals()) {
      for (int column : moving.getOrDefault(read.relation(), Set.of())) {
        Term term = read.arguments().get(column);
        if (term instanceof Term.Variable(String name, _)
            && !read.negated()
            && variables.add(name)) {
          Objects.requireNonNull(rest.get(read)).remove(term);
        } else if (!(term instanceof Term.Wildcard)) {
          tests.add(read);
          variables.addAll(read.negated() ? Set.of() : BodyFlow.names(List.of(term)));
        }
      }
    }
    for (int before = -1; before < variables.size(); ) {
      before = variables.size();
      rest.keySet()
          .removeIf(item ->
              item instanceof BodyItem.Binding(Term.Variable(String name, _), Term value, _)
                  && mentions(List.of(value), variables)
                  && variables.add(name));
    }
    rest.forEach((item, terms) -> {
      if (mentions(terms, variables)) {
        tests.add(item);
      }
    });
    return new Uses(variables, tests);
  }

  /** Returns the items of a rule that need nothing from the omitted ones. */
  private List<BodyItem> without(Rule rule, List<BodyItem> omitted) {
    Set<String> bound = flow.binds(rule.body());
    List<BodyItem> kept = List.of();
    for (int before = -1; before < kept.size(); ) {
      before = kept.size();
      Set<String> known = flow.binds(kept);
      kept =
          rule.body().stream()
              .filter(item ->
                  !omitted.contains(item)
                      && flow.uses(item).stream().filter(bound::contains).allMatch(known::contains))
              .toList();
    }
    return kept;
  }

  private void guard(Rule rule) {
    Uses uses = uses(rule);
    List<BodyItem> kept = without(rule, uses.tests());
    Term time =
        rule.literals().stream()
            .filter(read -> read.relation().equals(ReplicatedService.NOW))
            .map(read -> read.arguments().getFirst())
            .filter(Term.Variable.class::isInstance)
            .findFirst()
            .orElse(NOW);
    for (BodyItem test : uses.tests()) {
      Optional<Term> crossing =
          Optional.of(test)
              .flatMap(item ->
                  item instanceof BodyItem.Comparison(_, Term left, Term right, _)
                      ? solve(left, right, time).or(() -> solve(right, left, time))
                      : Optional.empty())
              .filter(term ->
                  !mentions(List.of(term), uses.variables())
                      && flow.binds(kept).containsAll(BodyFlow.names(List.of(term))));
      Term alarm = crossing.orElse(Trees.compute(NOW, Term.Operator.ADD, tuple(POLL_MILLIS)));
      add(
          rule,
          alarm,
          Trees.flatten(
              BodyItem.class,
              kept,
              atom(ReplicatedService.NOW, NOW),
              compare(alarm, GREATER_OR_EQUAL, NOW)));
    }
  }

  private void add(Rule rule, Term alarm, List<BodyItem> items) {
    List<BodyItem> body = copies.body(rule.with(rule.head(), items));
    Term earliest = aggregate(Term.AggregateKind.MIN, alarm);
    if (handler.isRead()) {
      out.derive(
          raft("read_alarm_at", RuleCopies.READ, earliest),
          raft("withheld_read", RuleCopies.READ),
          body);
    } else {
      out.derive(raft("alarm_at", earliest), raft("withheld"), body);
    }
  }

  /**
   * Returns the time at which the two sides are equal, if the first only adds to it or subtracts
   * from it.
   */
  private static Optional<Term> solve(Term side, Term other, Term time) {
    if (side instanceof Term.Arithmetic(var operator, Term left, Term right, _)
        && operator == Term.Operator.ADD) {
      return solve(left, Trees.compute(other, Term.Operator.SUBTRACT, right), time)
          .or(() -> solve(right, Trees.compute(other, Term.Operator.SUBTRACT, left), time));
    }
    if (side instanceof Term.Arithmetic(var operator, Term left, Term right, _)
        && operator == Term.Operator.SUBTRACT) {
      return solve(left, Trees.compute(other, Term.Operator.ADD, right), time)
          .or(() -> solve(right, Trees.compute(left, Term.Operator.SUBTRACT, other), time));
    }
    return Optional.of(other).filter(_ -> side.equals(time));
  }

  private static boolean mentions(List<Term> terms, Set<String> variables) {
    return !Collections.disjoint(BodyFlow.names(terms), variables);
  }
}
