package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.StronglyConnected;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.semantics.TerminationProof;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects a cycle through the next tick that computes a new value each time, such as {@code n(x +
 * 1) :+ n(x)}, and reads no relation from outside the cycle, because the node would never become
 * idle.
 */
final class TerminationCheck {
  private final List<Rule> rules = new ArrayList<>();
  private final Set<String> functions;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<String, Integer> cycleOf = new HashMap<>();

  private TerminationCheck(ResolvedComponent component, Set<String> functions) {
    this.functions = functions;
    for (CheckedRule rule : component.checkedRules()) {
      if (rule.rule().kind() == Rule.Kind.NOW || rule.rule().kind() == Rule.Kind.NEXT) {
        rules.add(rule.rule());
      }
    }
    cycles();
  }

  static void check(
      ResolvedComponent component, Set<String> functions, DiagnosticCollector report) {
    TerminationCheck search = new TerminationCheck(component, functions);
    Map<Integer, List<Rule>> inside = new HashMap<>();
    for (Rule rule : search.rules) {
      if (search.isInside(rule)) {
        int cycle = search.cycle(rule.head().relation());
        inside.computeIfAbsent(cycle, key -> new ArrayList<>()).add(rule);
      }
    }
    for (List<Rule> cycle : inside.values()) {
      search.check(cycle, report);
    }
  }

  private void check(List<Rule> cycle, DiagnosticCollector report) {
    boolean next = cycle.stream().anyMatch(rule -> rule.kind() == Rule.Kind.NEXT);
    if (!next || cycle.stream().anyMatch(this::readsOutside)) {
      return;
    }
    Optional<Rule> computing = cycle.stream().filter(this::computes).findFirst();
    if (computing.isPresent() && !ends(cycle)) {
      report.add(
          DiagnosticCode.ENDLESS_CHANGE,
          computing.get().head().span(),
          "`"
              + GeneratedNames.shown(computing.get().head().relation())
              + "` changes in every tick forever, so the node never becomes idle",
          "bound it by comparing with a constant, as in `left(n - 1) :+ left(n), n > 0`, or make a"
              + " rule in the cycle read a relation from outside the cycle, such as a timer");
    }
  }

  private boolean ends(List<Rule> cycle) {
    int number = cycle(cycle.getFirst().head().relation());
    return TerminationProof.isProven(cycle, relation -> cycle(relation) == number)
        && !feedsItself(cycle, number);
  }

  /** Whether the cycle's input depends on its content, for example through negation or a count. */
  private boolean feedsItself(List<Rule> cycle, int number) {
    Set<String> behind = new HashSet<>();
    cycle.forEach(rule -> behind.add(rule.head().relation()));
    boolean more = true;
    while (more) {
      more = false;
      for (Rule rule : rules) {
        more |= readsAny(rule, behind) && behind.add(rule.head().relation());
      }
    }
    return rules.stream()
        .anyMatch(rule ->
            cycle(rule.head().relation()) == number
                && !cycle.contains(rule)
                && readsAny(rule, behind));
  }

  private static boolean readsAny(Rule rule, Set<String> relations) {
    return rule.body().stream()
        .anyMatch(item ->
            item instanceof BodyItem.Literal literal && relations.contains(literal.relation()));
  }

  private void cycles() {
    List<List<Integer>> successors = new ArrayList<>();
    for (Rule rule : rules) {
      int head = number(rule.head().relation(), successors);
      for (String read : reads(rule)) {
        successors.get(number(read, successors)).add(head);
      }
    }
    Map<Integer, Integer> componentOf = new HashMap<>();
    List<List<Integer>> components = StronglyConnected.of(successors);
    for (int i = 0; i < components.size(); i++) {
      for (int member : components.get(i)) {
        componentOf.put(member, i);
      }
    }
    numbers.forEach((name, number) -> cycleOf.put(name, componentOf.getOrDefault(number, -1)));
  }

  private int number(String relation, List<List<Integer>> successors) {
    Integer known = numbers.get(relation);
    if (known == null) {
      known = successors.size();
      numbers.put(relation, known);
      successors.add(new ArrayList<>());
    }
    return known;
  }

  private int cycle(String relation) {
    return cycleOf.getOrDefault(relation, -1);
  }

  /** Positive literals of relations. */
  private List<String> reads(Rule rule) {
    List<String> names = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Literal literal
          && !literal.negated()
          && !functions.contains(literal.relation())) {
        names.add(literal.relation());
      }
    }
    return names;
  }

  private boolean isInside(Rule rule) {
    int cycle = cycle(rule.head().relation());
    return reads(rule).stream().anyMatch(name -> cycle(name) == cycle);
  }

  private boolean readsOutside(Rule rule) {
    int cycle = cycle(rule.head().relation());
    return rule.body().stream()
        .anyMatch(item ->
            item instanceof BodyItem.Literal literal
                && !functions.contains(literal.relation())
                && cycle(literal.relation()) != cycle);
  }

  private boolean computes(Rule rule) {
    Set<String> computed = new HashSet<>();
    for (BodyItem item : rule.body()) {
      switch (item) {
        case BodyItem.Binding binding when makesValues(binding.expression()) ->
            TermTree.binds(binding.pattern()).forEach(found -> computed.add(found.name()));
        case BodyItem.Range range when changes(List.of(range.low(), range.high())) ->
            TermTree.binds(range.variable()).forEach(found -> computed.add(found.name()));
        case BodyItem.Literal literal when functions.contains(literal.relation()) ->
            computed.addAll(TermTree.variables(literal.arguments()).keySet());
        case BodyItem.Element element when makesValues(element.set()) ->
            TermTree.binds(element.pattern()).forEach(found -> computed.add(found.name()));
        case BodyItem.Binding ignored -> {}
        case BodyItem.Range ignored -> {}
        case BodyItem.Literal ignored -> {}
        case BodyItem.Comparison ignored -> {}
        case BodyItem.Element ignored -> {}
      }
    }
    for (Term term : TermTree.all(rule.head().arguments())) {
      boolean changes =
          switch (term) {
            case Term.Arithmetic ignored -> changes(List.of(term));
            case Term.Call ignored -> changes(List.of(term));
            case Term.Variable variable -> computed.contains(variable.name());
            case Term.Aggregate aggregate -> aggregate.kind() == Term.AggregateKind.SUM;
            case Term.Extremum ignored -> false;
            case Term.Tuple ignored -> false;
            case Term.Named ignored -> false;
            case Term.Constant ignored -> false;
            case Term.Wildcard ignored -> false;
            case Term.Sugar sugar -> throw sugar.unchecked();
          };
      if (changes) {
        return true;
      }
    }
    return false;
  }

  /** {@code min} and {@code max} only select one of their operands. */
  private static boolean makesValues(Term expression) {
    return TermTree.all(List.of(expression)).stream()
        .filter(term -> term instanceof Term.Arithmetic || term instanceof Term.Call)
        .anyMatch(term -> changes(List.of(term)));
  }

  private static boolean changes(List<Term> expressions) {
    return !TermTree.variables(expressions).isEmpty();
  }
}
