package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Follows the events of a component through its rules, up to the tables that they change. */
final class EventFlow {
  private final CheckedProgram program;
  private final Component component;
  private final Map<String, List<CheckedRule>> rules;
  private final Map<String, List<Set<Integer>>> identities = new HashMap<>();

  /** The relations that can keep their rows without an event. */
  private final Set<String> state = new HashSet<>();

  EventFlow(CheckedProgram program, Component component) {
    this.program = program;
    this.component = component;
    this.rules =
        component.rules().stream()
            .filter(
                rule -> rule.rule().kind() == Rule.Kind.NOW || rule.rule().kind() == Rule.Kind.NEXT)
            .collect(Collectors.groupingBy(rule -> rule.rule().head().relation()));
    state.addAll(program.functions().keySet());
    Stream.concat(component.relations().values().stream(), program.globals().values().stream())
        .filter(relation -> relation.isBuiltIn() || relation.table().isPresent())
        .forEach(relation -> state.add(relation.name()));
    Set<String> brief = selfEnding();
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (Map.Entry<String, List<CheckedRule>> one : rules.entrySet()) {
        hasGrown |=
            !isNew(one.getKey())
                && !brief.contains(one.getKey())
                && one.getValue().stream()
                    .anyMatch(rule -> rule.copiesItself() || followsFromState(rule))
                && state.add(one.getKey());
      }
    }
  }

  /** Returns the views that delete the rows from which they follow, as a complete quorum does. */
  private Set<String> selfEnding() {
    Set<String> found = new HashSet<>();
    for (CheckedRule retention : component.rules()) {
      if (retention.implied() && retention.rule().kind() == Rule.Kind.NEXT) {
        Set<String> views = eventsOf(retention.rule().head().relation());
        retention.literals().stream()
            .filter(BodyItem.Literal::negated)
            .flatMap(until -> withSources(until.relation()))
            .filter(name -> views.contains(name) && !isTable(name))
            .forEach(found::add);
      }
    }
    return found;
  }

  /** Returns a relation, and those from which one of its rules follows alone. */
  private Stream<String> withSources(String relation) {
    return Stream.concat(
        Stream.of(relation),
        rulesOf(relation).stream()
            .filter(rule -> rule.rule().body().size() == 1)
            .flatMap(rule -> rule.positiveRelations().stream()));
  }

  private static boolean isNew(String relation) {
    return relation.equals(GeneratedNames.firstRows(GeneratedNames.shown(relation)));
  }

  /** Returns the {@code :-} and {@code :+} rules of a relation. */
  List<CheckedRule> rulesOf(String relation) {
    return rules.getOrDefault(relation, List.of());
  }

  /** Whether a rule reads only tables, constants and their views. */
  boolean followsFromState(CheckedRule rule) {
    return state.containsAll(rule.positiveRelations());
  }

  /** Whether a relation retains its own rows. */
  boolean isTable(String relation) {
    return rulesOf(relation).stream()
        .anyMatch(rule ->
            rule.rule().kind() == Rule.Kind.NEXT
                && rule.literals().stream()
                    .anyMatch(read ->
                        !read.negated()
                            && GeneratedNames.shown(read.relation()).equals(relation)
                            && read.arguments().equals(rule.rule().head().arguments())));
  }

  /** Returns an arrival, and the relations that follow from it without passing a table. */
  Set<String> eventsOf(String arrival) {
    Set<String> events = new HashSet<>(Set.of(arrival));
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (Map.Entry<String, List<CheckedRule>> one : rules.entrySet()) {
        hasGrown |=
            !isTable(one.getKey())
                && one.getValue().stream().anyMatch(rule -> events.stream().anyMatch(rule::reads))
                && events.add(one.getKey());
      }
    }
    return events;
  }

  /** Returns an event of a rule if different rows of each of its events can give the same head. */
  Optional<BodyItem.Literal> mergedEvent(CheckedRule rule) {
    return identitiesOf(rule).isEmpty() ? events(rule).findFirst() : Optional.empty();
  }

  private Stream<BodyItem.Literal> events(CheckedRule rule) {
    return rule.literals().stream()
        .filter(literal -> !literal.negated() && !state.contains(literal.relation()));
  }

  /** Returns the sets of a head's columns that tell its causes apart. The address counts as one. */
  private List<Set<Integer>> identitiesOf(CheckedRule rule) {
    List<Term> head = TermTree.of(rule.rule().head());
    Set<Integer> group = columns(head, term -> !(term instanceof Term.Aggregate));
    List<Set<Integer>> found = new ArrayList<>();
    for (Term term : head) {
      if (term instanceof Term.Aggregate(var kind, _, List<Term> keys, _)) {
        if (kind != Term.AggregateKind.INDEX) {
          return List.of(group);
        }
        found.add(columns(head, other -> other.equals(term) || keys.contains(other)));
      }
    }
    for (BodyItem.Literal event : events(rule).toList()) {
      for (Set<Integer> identity : identities(event.relation())) {
        List<Term> parts = TermTree.all(identity.stream().map(event.arguments()::get).toList());
        Set<String> needed = TermTree.variables(parts).keySet();
        if (parts.stream().noneMatch(Term.Wildcard.class::isInstance)
            && inputs(head, rule).containsAll(needed)) {
          found.add(
              columns(head, term -> !Collections.disjoint(inputs(List.of(term), rule), needed)));
        }
      }
    }
    return List.copyOf(found);
  }

  /** Returns the variables of some terms, and those from which {@code =} computes them. */
  private static Set<String> inputs(List<Term> terms, CheckedRule rule) {
    Set<String> names = new HashSet<>(TermTree.variables(terms).keySet());
    for (BodyItem item : rule.rule().body().reversed()) {
      if (item instanceof BodyItem.Binding(Term pattern, Term value, _)
          && names.containsAll(TermTree.variables(List.of(pattern)).keySet())) {
        names.addAll(TermTree.variables(List.of(value)).keySet());
      }
    }
    return names;
  }

  /** Returns the sets of columns that tell the rows of an event in one tick apart. */
  private List<Set<Integer>> identities(String event) {
    Relation relation = program.relation(component, event).orElseThrow();
    Set<Integer> all = columns(relation.columns(), _ -> true);
    if (identities.putIfAbsent(event, List.of(all)) == null) {
      List<Set<Integer>> found = new ArrayList<>(List.of(all));
      if (relation.kind() == Relation.Kind.REQUEST) {
        Optional.of(
                columns(
                    relation.columns(), column -> Set.of("client", "id").contains(column.name())))
            .filter(columns -> columns.size() == 2)
            .ifPresent(found::add);
      }
      receiverKey(event).ifPresent(found::add);
      List<List<Set<Integer>>> byRule = rulesOf(event).stream().map(this::identitiesOf).toList();
      byRule.stream()
          .flatMap(List::stream)
          .filter(one -> byRule.stream().allMatch(each -> each.stream().anyMatch(one::containsAll)))
          .distinct()
          .forEach(found::add);
      identities.put(event, found);
    }
    return Objects.requireNonNull(identities.get(event));
  }

  /** Returns the columns in which the messages of a tick differ, if the channel is reliable. */
  Optional<Set<Integer>> receiverKey(String relation) {
    return program.source().declarations(Declaration.Channel.class).stream()
        .filter(channel -> channel.name().equals(relation))
        .flatMap(channel ->
            channel.reliable().stream()
                .map(clause ->
                    clause.to().stream()
                        .map(name -> name.indexIn(channel.columns()))
                        .collect(Collectors.toSet())))
        .findFirst();
  }

  static <T> Set<Integer> columns(List<T> row, Predicate<T> isSelected) {
    return IntStream.range(0, row.size())
        .filter(i -> isSelected.test(row.get(i)))
        .boxed()
        .collect(Collectors.toSet());
  }
}
