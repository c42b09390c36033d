package dev.dedalus.engine.io;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.gate.Journal;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The rows that a logged gate has in a node's WAL, beside those of the program. It takes them out
 * of the recovered rows, and logs their changes.
 */
public final class StoredGateRows implements Journal {
  private final List<LoggedRelation> relations;
  private final int firstNumber;
  private final ChangeBuffer changes;
  private final Set<Fact> rows = new LinkedHashSet<>();

  /** Creates an empty set of rows, whose changes go to a buffer. */
  public StoredGateRows(WalSchema schema, ChangeBuffer changes) {
    this(schema.gateRelations(), schema.programRelations().size(), changes);
  }

  private StoredGateRows(List<LoggedRelation> relations, int firstNumber, ChangeBuffer changes) {
    this.relations = relations;
    this.firstNumber = firstNumber;
    this.changes = changes;
  }

  /** Returns the rows of a node without a WAL, whose changes are not logged. */
  public static StoredGateRows unlogged() {
    return new StoredGateRows(List.of(), 0, new ChangeBuffer());
  }

  /** Returns a sink that keeps the gate's rows here, and passes all others on. */
  public DurableRowSink before(DurableRowSink program) {
    return relations.isEmpty()
        ? program
        : new DurableRowSink() {
          @Override
          public void row(int number, boolean comes, WireInput row) throws MalformedFrameException {
            if (number < firstNumber) {
              program.row(number, comes, row);
            } else {
              LoggedRelation stored = relations.get(number - firstNumber);
              apply(new Fact(stored.relation().name(), stored.rows().read(row)), comes);
            }
          }

          @Override
          public void endBatch() {
            program.endBatch();
          }
        };
  }

  /** The current rows. */
  public Collection<Fact> rows() {
    return Collections.unmodifiableSet(rows);
  }

  @Override
  public void change(Fact fact, boolean isInsertion) {
    if (!relations.isEmpty()) {
      int index = indexOf(fact);
      relations
          .get(index)
          .rows()
          .write(changes.begin(firstNumber + index, isInsertion), fact.row());
      changes.end();
      apply(fact, isInsertion);
    }
  }

  private void apply(Fact fact, boolean isInsertion) {
    if (isInsertion) {
      rows.add(fact);
    } else {
      rows.remove(fact);
    }
  }

  /** Passes the current rows to a sink. */
  public void handOut(DurableRowSink to) throws MalformedFrameException {
    for (Fact fact : rows) {
      int index = indexOf(fact);
      to.row(firstNumber + index, true, relations.get(index).rows().bytes(fact.row()));
    }
  }

  private int indexOf(Fact fact) {
    int index = 0;
    while (!relations.get(index).relation().name().equals(fact.relation())) {
      index++;
    }
    return index;
  }
}
