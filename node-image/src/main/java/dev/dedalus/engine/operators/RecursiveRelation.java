package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.Table;
import java.util.function.IntSupplier;

/** The working table of a recursive relation while its fixpoint is computed. */
public final class RecursiveRelation implements HeadSink, MemoryOwner {
  public final Table table;
  public final Index[] indexes;
  private final IntSupplier publishedRows;
  private final StageWorklist worklist;
  private final int store;
  private int followed;

  /**
   * Creates an empty relation.
   *
   * @param publishedRows the size of the previous result
   */
  RecursiveRelation(
      Table table, Index[] indexes, IntSupplier publishedRows, StageWorklist worklist, int store) {
    this.table = table;
    this.indexes = indexes;
    this.publishedRows = publishedRows;
    this.worklist = worklist;
    this.store = store;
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
      worklist.budget.checkGain(store, table.top - publishedRows.getAsInt());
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

  /** Removes all rows. */
  void clear() {
    for (Index index : indexes) {
      index.clear();
    }
    table.clear();
    followed = 0;
  }

  /** Takes the next row that the rules have not processed, or returns {@link Table#NONE}. */
  int next() {
    return followed < table.top ? followed++ : Table.NONE;
  }

  @Override
  public long usedBytes() {
    return table.usedBytes(indexes);
  }

  @Override
  public void trim() {
    table.trim(indexes);
  }
}
