package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the channels that only permit a part to forget rows, such as {@code settled} in
 *
 * <pre>
 * forget vote(_, s) :- settled(m), s < m.
 * </pre>
 *
 * Such a channel needs no partition key, because its messages can go to every partition
 * (docs/internals/rewrites.md#garbage-collection-messages).
 *
 * <p>Precondition: every rule of the logical node that reads the channel is a {@code forget} rule
 * of this part. Its only changing literals are the rows to forget and one positive literal of the
 * channel. The message must have no other effect, because two partitions can receive two such
 * messages in opposite orders, which a single node cannot.
 *
 * <p>A channel that gets no key must also be declared {@code may repeat}, which the rewrite checks.
 *
 * <p>Proof: let the unoptimized node receive a copy of the message whenever a partition receives
 * it, which the declaration allows. That copy permits the node to forget all rows that the
 * partition may forget. The node may keep the other rows, because forgetting is never required.
 */
public final class ForgetBounds {
  private ForgetBounds() {}

  /**
   * The channels whose messages go to every partition of a part.
   *
   * @param keyed the relations that have a partition key. They are routed by that key, and are left
   *     out.
   */
  public static SortedSet<String> of(Placement placement, Part part, Set<String> keyed) {
    EdbRelations edb = EdbRelations.ofPartitions(placement, part);
    SortedSet<String> bounds = new TreeSet<>();
    SortedSet<String> others = new TreeSet<>();
    for (Part reader : placement.parts()) {
      if (!reader.component().equals(part.component())) {
        continue;
      }
      for (CheckedRule rule : reader.rules()) {
        Set<String> into =
            reader.name().equals(part.name()) && permits(rule, edb) ? bounds : others;
        rule.literals().stream().map(BodyItem.Literal::relation).forEach(into::add);
      }
    }
    bounds.removeAll(others);
    bounds.removeAll(keyed);
    bounds.removeIf(name ->
        placement
            .relation(part.component(), name)
            .filter(relation -> relation.kind() == Relation.Kind.CHANNEL)
            .isEmpty());
    return bounds;
  }

  /**
   * Whether a rule is a {@code forget} rule that joins its rows with one positive changing literal.
   */
  private static boolean permits(CheckedRule rule, EdbRelations edb) {
    List<BodyItem.Literal> changing = edb.changing(rule);
    return rule.rule().kind() == Rule.Kind.FORGET
        && changing.size() == 2
        && changing.getFirst().relation().equals(rule.rule().head().relation())
        && !changing.getLast().negated();
  }
}
