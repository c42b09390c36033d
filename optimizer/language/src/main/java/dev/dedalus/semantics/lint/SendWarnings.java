package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.semantics.TriggeredRelations;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Warns about messages that are sent only once, because a node does not repeat a message that still
 * follows from its state.
 */
public final class SendWarnings {
  private final CheckedProgram program;
  private final Component component;
  private final Map<String, List<Rule>> byHead;
  private final Subsumption subsumption = new Subsumption();

  private SendWarnings(CheckedProgram program, Component component) {
    this.program = program;
    this.component = component;
    this.byHead =
        component.rules().stream()
            .map(CheckedRule::shown)
            .collect(
                Collectors.groupingBy(
                    rule -> rule.head().relation(), TreeMap::new, Collectors.toList()));
  }

  /** Finds the sends that no arrival triggers, and the retransmissions that never take place. */
  public static List<Diagnostic> of(
      CheckedProgram program, Component component, TriggeredRelations triggers) {
    List<Diagnostic> found = new ArrayList<>();
    for (CheckedRule rule : component.rules()) {
      if (rule.rule().kind() == Rule.Kind.SEND && !triggers.isTriggered(component, rule)) {
        found.add(
            new Diagnostic(
                DiagnosticCode.REPEATED_SEND,
                rule.rule().head().span(),
                "no request, message or timer triggers this send, so it is sent only once",
                "read a request, channel or timer in the rule body; to send periodically, declare `timer t"
                    + " every 1s;`"));
      }
    }
    SendWarnings warnings = new SendWarnings(program, component);
    warnings.byHead.values().forEach(rules -> found.addAll(warnings.silenced(rules)));
    return found;
  }

  /** Compares the rules of one message, or of one relation from which a message may follow. */
  private List<Diagnostic> silenced(List<Rule> rules) {
    List<Rule> standing =
        rules.stream().filter(rule -> !reads(unfolded(rule), Relation::isArrival)).toList();
    List<Diagnostic> found = new ArrayList<>();
    for (Rule rule : standing.isEmpty() ? List.<Rule>of() : rules) {
      Rule retry = unfolded(rule);
      if ((rule.kind() == Rule.Kind.SEND && reads(retry, Relation::isArrival))
          || (rule.kind() == Rule.Kind.NOW
              && reads(retry, read -> read.kind() == Relation.Kind.TIMER))) {
        standing.stream()
            .filter(other -> other.kind() == rule.kind() && subsumption.holds(other, retry))
            .findFirst()
            .ifPresent(other -> found.add(warning(rule, other)));
      }
    }
    return found;
  }

  private boolean reads(Rule rule, Predicate<Relation> kind) {
    return rule.literals().stream()
        .anyMatch(read ->
            !read.negated()
                && program.relation(component, read.relation()).filter(kind).isPresent());
  }

  /** Adds what a body implies through keyed timers, and through relations with a single rule. */
  private Rule unfolded(Rule rule) {
    List<BodyItem> body = new ArrayList<>(rule.body());
    for (BodyItem.Literal read : rule.literals()) {
      List<Rule> rules = byHead.getOrDefault(read.relation(), List.of());
      if (!read.negated()
          && rules.size() == 1
          && (rules.getFirst().kind() == Rule.Kind.NOW
              || rules.getFirst().kind() == Rule.Kind.AFTER)) {
        Rule only = rules.getFirst();
        String suffix = GeneratedNames.MARK + body.size();
        UnaryOperator<Term> renamed =
            term -> {
              if (!(term instanceof Term.Variable(String name, Span span))) {
                return term;
              }
              int column = only.head().arguments().indexOf(term);
              return column < 0
                  ? new Term.Variable(name + suffix, span)
                  : read.arguments().get(column);
            };
        body.addAll(TermTree.map(only, renamed).body());
      }
    }
    return rule.with(rule.head(), body);
  }

  private static Diagnostic warning(Rule retry, Rule standing) {
    return new Diagnostic(
        DiagnosticCode.SILENCED_SEND,
        retry.head().span(),
        ("the rule in line %d silences this rule: it already derives the same `%s`, and a node"
                + " does not repeat a message that still holds")
            .formatted(standing.span().line(), retry.head().relation()),
        Optional.of(
            "let the other rule hold only once, by reading an arrival or a `new` row, or remove it"),
        List.of(
            new Diagnostic.Related(standing.head().span(), "this rule holds without an arrival")));
  }
}
