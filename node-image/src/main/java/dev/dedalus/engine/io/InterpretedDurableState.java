package dev.dedalus.engine.io;

import dev.dedalus.evaluate.RowChange;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The durable state of a shard whose rules are interpreted. */
public final class InterpretedDurableState implements DurableRowSink {
  private final List<LoggedRelation> relations;
  private final int firstNumber;
  private final ChangeBuffer changes;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Set<Fact> before = new LinkedHashSet<>();

  /** Creates the state of a shard whose relations have the WAL numbers from {@code firstNumber}. */
  public InterpretedDurableState(
      List<LoggedRelation> relations, int firstNumber, ChangeBuffer changes) {
    this.firstNumber = firstNumber;
    this.relations = List.copyOf(relations);
    this.changes = changes;
    for (LoggedRelation kept : relations) {
      numbers.put(kept.relation().name(), numbers.size());
    }
  }

  @Override
  public void row(int relation, boolean comes, WireInput row) throws MalformedFrameException {
    LoggedRelation kept = relations.get(relation - firstNumber);
    Fact fact =
        new Fact(
            kept.relation().name(),
            kept.rows().read(Unpooled.wrappedBuffer(row.array(), row.position(), row.left())));
    if (comes) {
      before.add(fact);
    } else {
      before.remove(fact);
    }
  }

  /** Returns the rows with which the node starts. */
  public Set<Fact> before() {
    return Set.copyOf(before);
  }

  /** Returns whether a relation is durable. */
  public boolean has(String relation) {
    return numbers.containsKey(relation);
  }

  /** Records a step's changes to durable rows in the WAL's change buffer. */
  public void stepped(List<RowChange> carried) {
    for (RowChange change : carried) {
      Fact fact = new Fact(change.relation(), change.row());
      if (has(change.relation()) && !(change.sign() > 0 && before.remove(fact))) {
        write(fact, change.sign() > 0);
      }
    }
    before.forEach(gone -> write(gone, false));
    before.clear();
  }

  private void write(Fact fact, boolean comes) {
    int number = numbers.getOrDefault(fact.relation(), 0);
    relations.get(number).rows().write(changes.begin(firstNumber + number, comes), fact.row());
    changes.end();
  }

  /** Encodes a row and passes it to a sink. */
  public void handOut(Fact fact, DurableRowSink to) throws MalformedFrameException {
    int number = numbers.getOrDefault(fact.relation(), 0);
    to.row(firstNumber + number, true, relations.get(number).rows().bytes(fact.row()));
  }
}
