package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the relations that may have rows in a step without arrivals, other than a step that derives
 * only repeats. Condition S1 needs this, because the unoptimized node sends each message of such a
 * step only once (docs/internals/rewrites.md#s1-duplicate-messages).
 *
 * <p>A node's first step is such a step. It starts from the EDB, the rows of {@code init} and,
 * after a crash, the durable relations. The durable relations count only if some retained relation
 * is not durable, because the node otherwise recovers the quiet state that it had before. Behind an
 * acknowledged or keyed gate, the step of every batch has no arrivals either, and can read all
 * retained relations.
 */
final class StartingFacts {
  private static final Set<Rule.Kind> DERIVING = Set.of(Rule.Kind.NOW, Rule.Kind.NEXT);

  private final PartView view;
  private final Set<String> relations = new TreeSet<>();

  StartingFacts(PartView view) {
    this.view = view;
    Optional<Gate> gate = view.placement().partitionableGateTo(view.part().name());
    boolean batches = gate.isPresent();
    gate.ifPresent(one -> relations.addAll(one.channels()));
    List<String> carried =
        view.part().rules().stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT)
            .map(rule -> rule.rule().head().relation())
            .filter(name -> batches || GeneratedNames.isWritten(name))
            .toList();
    List<String> kept =
        view.placement()
            .program()
            .component(view.part().component())
            .keeps()
            .filter(keeps -> !keeps.containsAll(carried))
            .orElse(List.of());
    carried.stream()
        .filter(name -> batches || kept.contains(name) || hasInitialRows(name))
        .forEach(relations::add);
    int before;
    do {
      before = relations.size();
      view.part().rules().stream()
          .filter(rule -> DERIVING.contains(rule.rule().kind()) && mayFire(rule))
          .forEach(rule -> relations.add(rule.rule().head().relation()));
    } while (relations.size() > before);
  }

  private boolean hasInitialRows(String name) {
    return view.relation(name)
        .flatMap(Relation::table)
        .filter(table -> !table.init().isEmpty())
        .isPresent();
  }

  /** Whether a rule may fire in such a step. Negated literals are assumed to hold. */
  boolean mayFire(CheckedRule rule) {
    return view.changing(rule).stream()
        .allMatch(literal -> literal.negated() || relations.contains(literal.relation()));
  }
}
