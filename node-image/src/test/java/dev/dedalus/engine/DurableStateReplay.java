package dev.dedalus.engine;

import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.DurableStateModel;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Replays the changes that a compiled node logs, for comparison with the reference evaluator's
 * durable state.
 */
final class DurableStateReplay {
  private final List<LoggedRelation> relations;
  private final ChangeBuffer changes = new ChangeBuffer();
  private final Set<LoggedRow> everKept = new LinkedHashSet<>();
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

  /** Adds and removes rows that the node has had at some time, as a merge of copies could. */
  void scramble(SplittableRandom random) {
    for (LoggedRow row : everKept) {
      if (random.nextInt(4) == 0) {
        row.handTo(kept::take, random.nextBoolean());
      }
    }
  }

  /** Like {@link #start}, but the rows result from random insertions and deletions, in batches. */
  void startWithHistory(CompiledNode node, SplittableRandom random) {
    DurableRowSink to = node.keep(relations, 0, changes);
    Set<LoggedRow> last = rows();
    List<LoggedRow> all = new ArrayList<>(everKept);
    int batchRows = 1 << random.nextInt(7);
    for (int round = random.nextInt(4); round >= 0; round--) {
      Collections.shuffle(all, random);
      for (LoggedRow row : all) {
        row.handTo(to, round == 0 ? last.contains(row) : random.nextBoolean());
        if (random.nextInt(batchRows) == 0) {
          to.endBatch();
        }
      }
    }
  }

  private Set<LoggedRow> rows() {
    Set<LoggedRow> rows = new LinkedHashSet<>();
    try {
      kept.take(changes);
      kept.handOut((relation, comes, row) -> rows.add(LoggedRow.of(relation, row)));
    } catch (MalformedFrameException wrong) {
      throw new AssertionError(wrong);
    }
    everKept.addAll(rows);
    return rows;
  }

  /** An encoded row of a durable relation. */
  private record LoggedRow(int relation, ByteBuffer bytes) {
    static LoggedRow of(int relation, WireInput row) {
      return new LoggedRow(relation, ByteBuffer.wrap(row.array(), 0, row.left()));
    }

    void handTo(DurableRowSink to, boolean comes) {
      try {
        to.row(relation, comes, new WireInput(bytes.array(), bytes.arrayOffset(), bytes.limit()));
      } catch (MalformedFrameException wrong) {
        throw new AssertionError(wrong);
      }
    }
  }

  /** What is kept after the last step. */
  Set<Fact> facts() {
    Set<Fact> facts = new HashSet<>();
    for (LoggedRow row : rows()) {
      LoggedRelation of = relations.get(row.relation());
      try {
        facts.add(
            new Fact(of.relation().name(), of.rows().read(Unpooled.wrappedBuffer(row.bytes()))));
      } catch (MalformedFrameException wrong) {
        throw new AssertionError(wrong);
      }
    }
    return facts;
  }

  /**
   * What the reference evaluator says is kept. Of a register it carries all that stands for the
   * next tick; what it holds then is enough.
   */
  Set<Fact> expected(NodeState state, Set<Fact> found) {
    Set<Fact> facts = new HashSet<>();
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
