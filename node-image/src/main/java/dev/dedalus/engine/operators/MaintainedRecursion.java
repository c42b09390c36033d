package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.IntList;

/** Connects the working table of a recursive relation to its counted input and result. */
final class MaintainedRecursion implements MemoryOwner {
  private final RecursiveRelation working;
  private final CountedRelation input;
  private final CountedRelation published;
  private final IntList changedInput = new IntList();
  private IntList held = new IntList();
  private IntList heldBefore = new IntList();

  /**
   * Connects an empty table.
   *
   * @param input the rows that non-recursive rules derive
   * @param published the result, which rules outside the recursion read
   */
  MaintainedRecursion(RecursiveRelation working, CountedRelation input, CountedRelation published) {
    this.working = working;
    this.input = input;
    this.published = published;
    input.exemptFromRowLimit();
  }

  /** Records a changed row of the input. */
  void inputChanged(int row) {
    changedInput.add(row);
  }

  /** Adds the input rows that were recorded since the last run. */
  void extend() {
    for (int i = 0; i < changedInput.size; i++) {
      take(changedInput.items[i]);
    }
    changedInput.clear();
  }

  /** Clears the table and adds all rows of the input. */
  void restart() {
    working.clear();
    changedInput.clear();
    IntList before = heldBefore;
    heldBefore = held;
    held = before;
    for (int row : input.table.rows()) {
      if (input.states.has(row, RowStates.PRESENT)) {
        take(row);
      }
    }
  }

  private void take(int row) {
    input.table.copy(row, working.key());
    working.derive();
  }

  /** Publishes the new rows, and retracts the rows from before a restart. */
  void publish() {
    for (int row = held.size; row < working.table.top; row++) {
      working.table.copy(row, published.key());
      held.add(published.hold());
    }
    for (int i = 0; i < heldBefore.size; i++) {
      published.hold(heldBefore.items[i], -1);
    }
    heldBefore.clear();
  }

  @Override
  public long usedBytes() {
    return (long) Integer.BYTES * held.size;
  }

  @Override
  public void trim() {

    changedInput.trim();
    held.trim();
    heldBefore.trim();
  }
}
