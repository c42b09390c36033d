package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.Table;

/** The working table of a recursive relation while its fixpoint is computed. */
public final class RecursiveRelation implements HeadSink, MemoryOwner {
  public final Table table;
  public final Index[] indexes;
  private final CountedRelation input;
  private final CountedRelation published;
  private final StageWorklist worklist;
  private final int store;
  private final IntList coming = new IntList();
  private IntList held = new IntList();
  private IntList heldBefore = new IntList();
  private int followed;

  /**
   * Creates an empty relation.
   *
   * @param input the rows that non-recursive rules derive
   * @param published the result, which rules outside the recursion read
   */
  RecursiveRelation(
      Table table,
      Index[] indexes,
      CountedRelation input,
      CountedRelation published,
      StageWorklist worklist,
      int store) {
    this.table = table;
    this.indexes = indexes;
    this.input = input;
    this.published = published;
    this.worklist = worklist;
    this.store = store;
    input.exemptFromRowLimit();
  }

  @Override
  public long[] key() {
    return table.key;
  }

  @Override
  public void derive() {
    worklist.budget.countDerivation();
    int row = table.add();
    if (row >= 0) {
      // A recomputation adds the published rows again, and those are no gain.
      worklist.budget.checkGain(store, table.top - published.size());
      worklist.budget.checkRoom(store, table);
      for (Index index : indexes) {
        index.add(row);
      }
    }
  }

  @Override
  public void support(int sign) {
    throw new IllegalStateException("rows of a recursive relation are recomputed, never retracted");
  }

  /** Records a changed row of the input. */
  void come(int row) {
    coming.add(row);
  }

  /** Adds the input rows that were recorded since the last run. */
  void extend() {
    for (int i = 0; i < coming.size; i++) {
      take(coming.items[i]);
    }
    coming.clear();
  }

  /** Clears the table and adds all rows of the input. */
  void restart() {
    for (Index index : indexes) {
      index.clear();
    }
    table.clear();
    followed = 0;
    coming.clear();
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
    input.table.copy(row, table.key);
    derive();
  }

  /** Takes the next row that the rules have not processed, or returns {@link Table#NONE}. */
  int next() {
    return followed < table.top ? followed++ : Table.NONE;
  }

  /** Publishes the new rows, and retracts the rows from before a restart. */
  void publish() {
    for (int row = held.size; row < table.top; row++) {
      table.copy(row, published.key());
      held.add(published.hold());
    }
    for (int i = 0; i < heldBefore.size; i++) {
      published.hold(heldBefore.items[i], -1);
    }
    heldBefore.clear();
  }

  @Override
  public long usedBytes() {
    return table.usedBytes(indexes) + (long) Integer.BYTES * held.size;
  }

  @Override
  public void trim() {
    table.trim(indexes);
    coming.trim();
    held.trim();
    heldBefore.trim();
  }
}
