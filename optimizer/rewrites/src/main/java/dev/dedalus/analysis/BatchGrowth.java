package dev.dedalus.analysis;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the replay of a logged batch cannot multiply rows. A replay has no limits and cannot
 * be skipped, so this rule could keep a node from ever starting again:
 *
 * <pre>
 * pair(k, a, b) :- close(k), item(k, a), item(k, b).
 * </pre>
 */
final class BatchGrowth {
  private final Placement placement;
  private final Part part;
  private final EdbRelations edb;

  private BatchGrowth(Placement placement, Part part) {
    this.placement = placement;
    this.part = part;
    this.edb = EdbRelations.of(placement, part);
  }

  static Optional<Violation> check(Placement placement, Gate gate, GateDataflow flow) {
    BatchGrowth growth = new BatchGrowth(placement, placement.part(gate.to()));
    return flow.reached().stream()
        .filter(rule -> flow.cone().contains(rule) && growth.multiplies(rule))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                BatchTermination.CONDITION,
                rule,
                rule.id()
                    + " can derive many rows from one, so the replay of a batch could fill the heap"));
  }

  private boolean multiplies(CheckedRule rule) {
    List<Term> columns = TermTree.of(rule.rule().head());
    // `count(*)` stores every match, to tell it from the others.
    Set<String> head =
        variables(
            columns.stream().anyMatch(BatchGrowth::countsMatches)
                ? TermTree.of(rule.rule())
                : columns);
    return !determined(rule, List.of()).containsAll(head)
        && edb.changing(rule).stream()
            .filter(literal -> !literal.negated())
            .noneMatch(literal -> determined(rule, literal.arguments()).containsAll(head));
  }

  private static boolean countsMatches(Term column) {
    return column instanceof Term.Aggregate aggregate
        && aggregate.kind() == Term.AggregateKind.COUNT
        && aggregate.arguments().isEmpty();
  }

  private Set<String> determined(CheckedRule rule, List<Term> patterns) {
    Set<String> known = new HashSet<>(bound(patterns));
    boolean grown = true;
    while (grown) {
      grown = false;
      for (BodyItem item : rule.rule().body()) {
        if (inputs(item).filter(terms -> known.containsAll(variables(terms))).isPresent()) {
          grown |= known.addAll(bound(TermTree.of(item)));
        }
      }
    }
    return known;
  }

  /** The terms that leave an item only a fixed number of matches; empty if there are none. */
  private Optional<List<Term>> inputs(BodyItem item) {
    if (item instanceof BodyItem.Binding binding) {
      return Optional.of(List.of(binding.expression()));
    }
    if (!(item instanceof BodyItem.Literal literal) || literal.negated()) {
      return Optional.empty();
    }
    String name = literal.relation();
    var function = placement.program().functions().get(name);
    if (function != null) {
      return Optional.of(literal.arguments().subList(0, function.arguments().size()));
    }
    if (edb.isConstant(name)) {
      return Optional.of(List.of());
    }
    String shown = GeneratedNames.shown(name);
    return placement
        .relation(part.component(), shown)
        .flatMap(Relation::table)
        .flatMap(Relation.Table::register)
        .filter(_ -> name.equals(GeneratedNames.top(shown)))
        .map(register -> register.key().stream().map(literal.arguments()::get).toList())
        .filter(key -> TermTree.all(key).stream().noneMatch(Term.Wildcard.class::isInstance));
  }

  private static List<String> bound(List<Term> patterns) {
    return patterns.stream()
        .flatMap(pattern -> TermTree.binds(pattern).stream())
        .map(Term.Variable::name)
        .toList();
  }

  private static Set<String> variables(List<Term> terms) {
    return TermTree.variables(terms).keySet();
  }
}
