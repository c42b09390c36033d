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
 * <p>Proof: the partitions receive the message at different times. Let the unoptimized node receive
 * it when the first partition does. A permission to forget a row lasts until the row is gone, so
 * the node may drop each row at the moment when that row's partition drops it.
 *
 * <p>The proof covers the rows that exist when the first partition receives the message. A
 * partition that receives it later can also drop a matching row that was inserted in between. No
 * analysis checks that the program tolerates this.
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
        Set<String> into = reader.equals(part) && permits(rule, edb) ? bounds : others;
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
