package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.compare;
import static dev.dedalus.semantics.replicated.Trees.tuple;
import static dev.dedalus.semantics.replicated.Trees.variable;
import static dev.dedalus.syntax.BodyItem.Comparator.EQUAL;
import static dev.dedalus.syntax.BodyItem.Comparator.NOT_EQUAL;

import dev.dedalus.function.SlotFunction;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.List;

/** Generates the tests that keep the rows of foreign keys out of a shard. */
final class Ownership {
  private static final Term SHARD = variable("g");
  private static final Term SHARDS = variable("k");

  /** Binds the variable that {@link #shardOf} uses. */
  static final BodyItem COUNT = atom("self::shards", SHARDS);

  private Ownership() {}

  /** Returns the slot of a key in a column of a relation. */
  static Term slot(String relation, Relation.Column column, Term key, GeneratedRules out) {
    return new Packing(Names.of("owner", relation), List.of(column), out).slot(key);
  }

  static Term shardOf(Term slot) {
    Term slots = tuple(SlotFunction.SLOTS);
    return Trees.compute(
        Trees.compute(
            Trees.compute(slot, Term.Operator.REMAINDER, slots), Term.Operator.MULTIPLY, SHARDS),
        Term.Operator.DIVIDE,
        slots);
  }

  /** Returns the items that hold if this shard owns a slot, or if it does not. */
  static List<BodyItem> owns(Term slot, boolean expected) {
    return List.of(
        atom("self::shard", SHARD),
        COUNT,
        compare(shardOf(slot), expected ? EQUAL : NOT_EQUAL, SHARD));
  }
}
