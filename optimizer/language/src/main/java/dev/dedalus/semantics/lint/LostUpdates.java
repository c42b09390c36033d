package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the tables with a key whose rows are read and then replaced, although one tick can have
 * several such changes of a key. All but one of them would be lost.
 *
 * <p>The changes are safe if they follow from one <i>source</i>: an aggregate, a timer or a
 * reliable channel, which has at most one row for the key in a tick.
 */
public final class LostUpdates {
  private final CheckedProgram program;
  private final Component component;
  private final EventFlow flow;
  private final Map<List<Object>, Set<String>> sources = new HashMap<>();

  private LostUpdates(CheckedProgram program, Component component) {
    this.program = program;
    this.component = component;
    this.flow = new EventFlow(program, component);
  }

  /** Returns a refusal for each such table. Reliable channels must not be expanded yet. */
  public static List<Diagnostic> of(CheckedProgram program) {
    List<Diagnostic> found = new ArrayList<>();
    for (Component component : program.components()) {
      for (String name : component.relations().keySet()) {
        if (name.startsWith(GeneratedNames.WRITES)) {
          new LostUpdates(program, component)
              .check(name.substring(GeneratedNames.WRITES.length()))
              .ifPresent(found::add);
        }
      }
    }
    return found;
  }

  private Optional<Diagnostic> check(String table) {
    String writes = GeneratedNames.WRITES + table;
    List<CheckedRule> deletions =
        flow.rulesOf(GeneratedNames.REMOVALS + table).stream()
            .filter(rule -> !rule.reads(writes))
            .toList();
    Set<String> views = flow.eventsOf(table);
    List<CheckedRule> reading =
        flow.rulesOf(writes).stream().filter(rule -> views.stream().anyMatch(rule::reads)).toList();
    if (reading.isEmpty()) {
      return Optional.empty();
    }
    Set<Integer> key = keyOf(table);
    Set<String> common = new HashSet<>(sources(writes, key));
    for (CheckedRule deletion : deletions) {
      common.retainAll(
          sources(deletion, EventFlow.columns(deletion.rule().head().arguments(), _ -> true)));
    }
    return common.isEmpty() ? Optional.of(refusal(table, reading.getFirst())) : Optional.empty();
  }

  private Set<Integer> keyOf(String table) {
    return flow.rulesOf(table).stream()
        .filter(rule -> rule.reads(GeneratedNames.WRITES + table))
        .map(rule -> groupOf(rule.rule().head()))
        .findFirst()
        .orElse(Set.of());
  }

  private static Set<Integer> groupOf(Rule.Head head) {
    return EventFlow.columns(head.arguments(), term -> !(term instanceof Term.Aggregate));
  }

  private static Diagnostic refusal(String table, CheckedRule rule) {
    return new Diagnostic(
        DiagnosticCode.LOST_UPDATE,
        rule.rule().span(),
        "this write depends on the stored row of `%s`, but another change of that key can share its tick"
            .formatted(table),
        "pass all changes of the table through `lib/turns.ded`, or combine them in one aggregate for each key");
  }

  /** Returns the sources from which all rows of a relation follow, one for each value of a key. */
  private Set<String> sources(String relation, Set<Integer> key) {
    List<Object> question = List.of(relation, key);
    if (sources.putIfAbsent(question, Set.of()) == null) {
      sources.put(question, findSources(relation, key));
    }
    return Objects.requireNonNull(sources.get(question));
  }

  private Set<String> findSources(String relation, Set<Integer> key) {
    boolean isTimer =
        program
            .relation(component, relation)
            .filter(one -> one.kind() == Relation.Kind.TIMER && one.arity() == key.size())
            .isPresent();
    if (isTimer || flow.receiverKey(relation).filter(key::containsAll).isPresent()) {
      return Set.of(relation);
    }
    List<Set<String>> byRule =
        flow.rulesOf(relation).stream().map(rule -> sources(rule, key)).toList();
    return byRule.stream()
        .flatMap(Set::stream)
        .filter(source -> byRule.stream().allMatch(each -> each.contains(source)))
        .collect(Collectors.toSet());
  }

  private Set<String> sources(CheckedRule rule, Set<Integer> key) {
    Rule.Head head = rule.rule().head();
    Set<String> found = new HashSet<>();
    boolean folds =
        head.arguments().stream()
            .anyMatch(term ->
                term instanceof Term.Aggregate(var kind, _, _, _)
                    && kind != Term.AggregateKind.INDEX);
    if (folds && key.containsAll(groupOf(head)) && GeneratedNames.isWritten(head.relation())) {
      found.add(rule.id());
    }
    if (rule.rule().kind() == Rule.Kind.NOW) {
      Set<String> known =
          key.stream()
              .flatMap(column -> TermTree.binds(head.arguments().get(column)).stream())
              .map(Term.Variable::name)
              .collect(Collectors.toSet());
      for (BodyItem.Literal literal : rule.literals()) {
        if (!literal.negated()) {
          found.addAll(
              sources(
                  literal.relation(),
                  EventFlow.columns(literal.arguments(), term -> isKnown(term, known))));
        }
      }
    }
    return found;
  }

  private static boolean isKnown(Term term, Set<String> variables) {
    return TermTree.all(List.of(term)).stream()
        .noneMatch(part ->
            part instanceof Term.Wildcard
                || (part instanceof Term.Variable(String name, _) && !variables.contains(name)));
  }
}
