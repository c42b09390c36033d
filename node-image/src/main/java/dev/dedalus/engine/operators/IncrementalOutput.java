package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.IntList;

/**
 * Sends the messages that incremental rules derive. A message is sent when its row is inserted,
 * unless the row was present at the end of the previous step or was already sent in this step.
 */
final class IncrementalOutput implements DeltaListener {
  private static final int LISTED = RowStates.FREE_FLAG;
  private static final int SENT = RowStates.FREE_FLAG << 1;
  private static final int STOOD = RowStates.FREE_FLAG << 2;

  private final CountedRelation rows;
  private final int number;
  private final boolean toClients;
  private final OutgoingMessages outgoing;
  private final IntList changed = new IntList();

  IncrementalOutput(
      CountedRelation rows, int number, boolean toClients, OutgoingMessages outgoing) {
    this.rows = rows;
    this.number = number;
    this.toClients = toClients;
    this.outgoing = outgoing;
  }

  @Override
  public void onDelta(int row, int sign) {
    if (sign > 0
        && !rows.states.has(row, SENT | STOOD)
        && !OutgoingMessages.isAddressedToNobody(
            rows.table.page(row), rows.table.offset(row), toClients)) {
      outgoing.add(number, row);
      rows.states.set(row, SENT);
    }
    if (!rows.states.has(row, LISTED)) {
      rows.states.set(row, LISTED);
      changed.add(row);
    }
  }

  /** Ends a step, after its messages were sent. */
  void endStep() {
    for (int i = 0; i < changed.size; i++) {
      int row = changed.items[i];
      rows.states.unset(row, LISTED | SENT | STOOD);
      if (rows.states.has(row, RowStates.PRESENT)) {
        rows.states.set(row, STOOD);
      } else {
        rows.drop(row);
      }
    }
    changed.clear();
  }
}
