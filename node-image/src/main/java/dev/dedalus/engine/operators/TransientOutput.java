package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Table;

/** Collects the messages that transient rules derive, and drops duplicates within a step. */
final class TransientOutput implements HeadSink, MemoryOwner {
  final Table table;
  private final int number;
  private final boolean toClients;
  private final OutgoingMessages outgoing;
  private final StageWorklist worklist;
  private final boolean distinct;

  /** The number of messages from before the tick that {@link #tick} names. */
  private int earlier;

  private long tick;

  /**
   * Creates an empty output.
   *
   * @param distinct whether duplicates can occur and must be dropped
   */
  TransientOutput(
      Table table,
      int number,
      boolean toClients,
      OutgoingMessages outgoing,
      StageWorklist worklist,
      boolean distinct) {
    this.distinct = distinct;
    this.table = table;
    this.number = number;
    this.toClients = toClients;
    this.outgoing = outgoing;
    this.worklist = worklist;
  }

  @Override
  public long[] key() {
    return table.key;
  }

  @Override
  public void derive() {
    worklist.budget.countDerivation();
    if (!OutgoingMessages.isAddressedToNobody(table.key, 0, toClients)) {
      int row = distinct ? table.add() : table.append(table.key, 0);
      if (row >= 0) {
        outgoing.add(number, row);
        checkLimits(row);
      }
    }
  }

  private void checkLimits(int row) {
    StepBudget budget = worklist.budget;
    if (tick != budget.tick()) {
      tick = budget.tick();
      earlier = row;
    }
    budget.checkGain(number, table.top - earlier);
    budget.checkRoom(number, table);
  }

  @Override
  public void support(int sign) {
    throw new IllegalStateException("an incremental rule derived a row of a transient output");
  }

  /** Removes the messages after they were sent. */
  void clear() {
    table.clear();
  }

  @Override
  public long usedBytes() {
    return table.usedBytes();
  }

  @Override
  public void trim() {
    table.trim();
    outgoing.trim();
  }
}
