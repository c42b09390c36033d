package dev.dedalus.engine;

import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableStateModel;
import io.netty.buffer.Unpooled;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Replays the changes that a compiled node logs, for comparison with the reference evaluator's
 * durable state.
 */
final class DurableStateReplay {
  private final List<LoggedRelation> relations;
  private final ChangeBuffer changes = new ChangeBuffer();
  private DurableStateModel kept = new DurableStateModel();

  DurableStateReplay(Placement placement, PhysicalNode node) {
    WalSchema all = WalSchema.of(placement, node, "");
    relations = all.relations();
    all.begin(kept::take);
  }

  /** Whether a relation is kept. */
  boolean has(String relation) {
    return relations.stream().anyMatch(kept -> kept.relation().name().equals(relation));
  }

  /** A node starts with what is kept. */
  void start(CompiledNode node) {
    try {
      kept.handOut(node.keep(relations, 0, changes));
    } catch (MalformedFrameException wrong) {
      throw new AssertionError(wrong);
    }
  }

  /** What is kept after the last step. */
  Set<Fact> facts() {
    Set<Fact> facts = new HashSet<>();
    try {
      kept.take(changes);
      kept.handOut((relation, comes, row) -> {
        LoggedRelation of = relations.get(relation);
        facts.add(
            new Fact(
                of.relation().name(),
                of.rows().read(Unpooled.wrappedBuffer(row.array(), 0, row.left()))));
      });
    } catch (MalformedFrameException wrong) {
      throw new AssertionError(wrong);
    }
    return facts;
  }

  /**
   * What the reference evaluator says is kept. Of a register it carries all that stands for the
   * next tick; what it holds then is enough.
   */
  Set<Fact> expected(NodeState state) {
    Set<Fact> facts = new HashSet<>();
    Set<Fact> found = facts();
    var carried = state.carried();
    for (LoggedRelation of : relations) {
      String name = of.relation().name();
      Set<Fact> all = named(name, carried.getOrDefault(name, new TreeSet<>()));
      boolean holds = of.relation().table().flatMap(Relation.Table::register).isPresent();
      facts.addAll(
          holds && !found.containsAll(all)
              ? named(name, state.rows(GeneratedNames.top(name)))
              : all);
    }
    return facts;
  }

  private static Set<Fact> named(String relation, Collection<Row> rows) {
    return rows.stream().map(row -> new Fact(relation, row)).collect(Collectors.toSet());
  }

  /** What a node hands out to the next of its lives is the same. */
  void moveOn(CompiledNode node) {
    kept = new DurableStateModel();
    try {
      node.handOut(kept::take);
    } catch (MalformedFrameException wrong) {
      throw new AssertionError(wrong);
    }
  }
}
