package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Guesses the key of each relation in a component whose rules do not agree on one. A column can be
 * the key if every rule joins or groups the relation's rows by it.
 */
final class AccessKeys {
  private final ValueFlow flow;
  private final String component;
  private final Map<String, Set<Integer>> excluded = new HashMap<>();
  private final Set<String> events = new HashSet<>();

  AccessKeys(ValueFlow flow, String component) {
    this.flow = flow;
    this.component = component;
    List<Rule> rules =
        flow.rules().stream()
            .filter(rule -> rule.component().equals(component))
            .map(ValueFlow.FlowRule::rule)
            .toList();
    rules.forEach(this::exclude);
    Set<String> known;
    do {
      known = Set.copyOf(events);
      rules.stream()
          .filter(rule -> rule.kind() == Rule.Kind.NOW || rule.kind() == Rule.Kind.NEXT)
          .filter(rule -> relation(rule.head().relation()).table().isEmpty())
          .filter(rule -> rule.literals().stream().anyMatch(this::isEvent))
          .forEach(rule -> events.add(rule.head().relation()));
    } while (!known.equals(events));
  }

  private Relation relation(String name) {
    return flow.relation(component, name).orElseThrow();
  }

  private void exclude(Rule rule) {
    List<BodyItem.Literal> joined =
        StatementRules.joined(rule).stream()
            .filter(literal -> flow.changes(component, literal.relation()))
            .toList();
    for (int i = 0; joined.size() > 1 && i < joined.size(); i++) {
      List<BodyItem.Literal> others = new ArrayList<>(joined);
      BodyItem.Literal literal = others.remove(i);
      keepOnly(literal, others.stream().flatMap(other -> other.arguments().stream()).toList());
    }
    BodyItem.Literal head = rule.head().literal();
    if (rule.kind() != Rule.Kind.SEND && rule.kind() != Rule.Kind.FORGET) {
      KeyCandidate.group(rule.head()).ifPresent(group -> keepOnly(head, group));
      flow.register(component, head.relation())
          .ifPresent(register ->
              keepOnly(head, register.key().stream().map(head.arguments()::get).toList()));
    }
  }

  /** Excludes the columns that share no variable with some terms. */
  private void keepOnly(BodyItem.Literal literal, List<Term> terms) {
    Set<String> shared = TermTree.variables(terms).keySet();
    for (int i = 0; i < literal.arguments().size(); i++) {
      if (TermTree.binds(literal.arguments().get(i)).stream()
          .noneMatch(one -> shared.contains(one.name()))) {
        excluded.computeIfAbsent(literal.relation(), _ -> new HashSet<>()).add(i);
      }
    }
  }

  /** Returns the variables in the columns of a literal that can be its relation's key. */
  SequencedSet<String> of(BodyItem.Literal literal) {
    return IntStream.range(0, literal.arguments().size())
        .filter(i -> !excluded.getOrDefault(literal.relation(), Set.of()).contains(i))
        .mapToObj(literal.arguments()::get)
        .flatMap(term -> TermTree.binds(term).stream())
        .map(Term.Variable::name)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Whether a literal is positive, and reads an arrival, new rows or what follows from those. */
  boolean isEvent(BodyItem.Literal literal) {
    return !literal.negated()
        && (literal.fresh()
            || events.contains(literal.relation())
            || flow.relation(component, literal.relation())
                .filter(Relation::isArrival)
                .isPresent());
  }
}
