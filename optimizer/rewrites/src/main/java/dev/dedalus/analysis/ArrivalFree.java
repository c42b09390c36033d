package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the rules that can fire in a step that has no arrivals, with a result that is not a repeat.
 *
 * <p>This matters for condition S1 (docs/internals/rewrites.md#s1-duplicate-messages). If two nodes
 * send the same message, each in response to an arrival, the unoptimized node could have taken the
 * two arrivals in separate steps and sent the message twice as well. That argument fails for
 * derivations that need no arrival: the unoptimized node makes them all in one step, and sends the
 * message once.
 *
 * <p>Three kinds of step have no arrivals:
 *
 * <ul>
 *   <li>The first step of a node starts from the EDB and the rows of {@code init}.
 *   <li>The first step after a crash starts from the durable relations. It counts only if some
 *       retained relation is not durable. Otherwise the node recovers the quiet state that it had
 *       before, and derives only repeats.
 *   <li>Behind an acknowledged or keyed gate, the step that applies a batch can join the batch with
 *       every retained relation.
 * </ul>
 *
 * <p>The analysis starts from the relations that can have rows at the beginning of such a step, and
 * adds the head of every {@code :-} or {@code :+} rule whose positive changing literals read only
 * relations found so far. It assumes that every negated literal holds, so it can only overestimate.
 */
public final class ArrivalFree {
  private final EdbRelations edb;
  private final Set<String> relations = new TreeSet<>();

  private ArrivalFree(Placement placement, Part part) {
    this.edb = EdbRelations.ofPartitions(placement, part);
    boolean batches = placement.partitionableGateTo(part.name()).isPresent();
    placement.keyedGateTo(part.name()).ifPresent(gate -> relations.addAll(gate.channels()));
    List<String> carried =
        part.rules().stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT)
            .map(rule -> rule.rule().head().relation())
            .filter(relation -> batches || GeneratedNames.isWritten(relation))
            .toList();
    List<String> restored =
        placement
            .program()
            .component(part.component())
            .keeps()
            .filter(keeps -> !keeps.containsAll(carried))
            .orElse(List.of());
    for (String relation : carried) {
      if (batches
          || restored.contains(relation)
          || placement
              .relation(part.component(), relation)
              .flatMap(Relation::table)
              .filter(table -> !table.init().isEmpty())
              .isPresent()) {
        relations.add(relation);
      }
    }
    boolean grown = true;
    while (grown) {
      grown = false;
      for (CheckedRule rule : part.rules()) {
        if ((rule.rule().kind() == Rule.Kind.NOW || rule.rule().kind() == Rule.Kind.NEXT)
            && isDerivable(rule)) {
          grown |= relations.add(rule.rule().head().relation());
        }
      }
    }
  }

  /** Analyzes the rules of a part. */
  public static ArrivalFree of(Placement placement, Part part) {
    return new ArrivalFree(placement, part);
  }

  /** Whether a rule may fire in a step without arrivals and derive more than repeats. */
  public boolean isDerivable(CheckedRule rule) {
    return edb.changing(rule).stream()
        .filter(literal -> !literal.negated())
        .map(BodyItem.Literal::relation)
        .allMatch(relations::contains);
  }
}
