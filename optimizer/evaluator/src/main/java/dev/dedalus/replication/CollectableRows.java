package dev.dedalus.replication;

import dev.dedalus.evaluate.ir.Bindings;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Row;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Recognizes the rows that a {@code forget} rule may have deleted on one replica and not yet on
 * another, such as tombstones.
 *
 * <p>A rule's conditions on the row itself and on the replicated registers without a key are
 * evaluated. Its other conditions can differ between replicas, so they are assumed to hold. A rule
 * that applies only during a state transfer is left out.
 */
public final class CollectableRows {
  private final List<Rule> rules;
  private final Bindings unbound;
  private final Set<String> registers = new TreeSet<>();

  /** Analyzes the {@code forget} rules of a log's state. */
  public CollectableRows(CheckedProgram program, ReplicatedLog log) {
    Component component = program.component(log.component());
    Set<String> inTransfer = onlyInTransfer(component, log);
    this.unbound = Bindings.none(program);
    this.rules =
        component.rules().stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.FORGET && !readsAny(rule, inTransfer))
            .map(CheckedRule::shown)
            .filter(rule -> log.state().contains(rule.head().relation()))
            .toList();
    for (String name : log.state()) {
      program
          .relation(component, name)
          .flatMap(Relation::table)
          .flatMap(Relation.Table::register)
          .filter(register -> register.key().isEmpty())
          .ifPresent(_ -> registers.add(name));
    }
  }

  /** Returns the relations that are empty unless the replica receives a state transfer. */
  private static Set<String> onlyInTransfer(Component component, ReplicatedLog log) {
    Map<String, List<CheckedRule>> byHead =
        component.rules().stream()
            .collect(Collectors.groupingBy(rule -> rule.rule().head().relation()));
    Set<String> found = new TreeSet<>(log.transfers());
    for (int known = 0; known < found.size(); ) {
      known = found.size();
      byHead.forEach((head, deriving) -> {
        if (deriving.stream()
            .allMatch(rule -> rule.rule().kind() == Rule.Kind.NOW && readsAny(rule, found))) {
          found.add(head);
        }
      });
    }
    return found;
  }

  private static boolean readsAny(CheckedRule rule, Set<String> relations) {
    return !Collections.disjoint(rule.positiveRelations(), relations);
  }

  /** Whether {@link #contains} needs the row of this table. */
  public boolean isRegister(String table) {
    return registers.contains(table);
  }

  /**
   * Whether a replica may forget a row.
   *
   * @param state the row of each of the replica's registers
   */
  public boolean contains(String table, Row row, Map<String, Row> state) {
    return rules.stream()
        .anyMatch(rule -> rule.head().relation().equals(table) && permits(rule, row, state));
  }

  private boolean permits(Rule rule, Row row, Map<String, Row> state) {
    Bindings known = unbound.match(rule.head().arguments(), row.values(), (_, _) -> {});
    for (BodyItem item : rule.body()) {
      if (known != null && item instanceof BodyItem.Literal literal && !literal.negated()) {
        Row register = state.get(literal.relation());
        known =
            register == null
                ? known
                : known.match(literal.arguments(), register.values(), (_, _) -> {});
      }
    }
    return known != null && !isRefuted(rule, known);
  }

  private static boolean isRefuted(Rule rule, Bindings known) {
    return rule.body().stream()
        .anyMatch(item ->
            item instanceof BodyItem.Comparison comparison
                && known.determines(comparison.left())
                && known.determines(comparison.right())
                && !known.holds(comparison));
  }
}
