package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.BlobColumns;
import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.Table;
import java.util.Arrays;
import java.util.List;

/**
 * The body rows of an incremental aggregate that no other rule reads. A row is present while a
 * derivation supports it. Changes are propagated at once, because the groups are aggregated in a
 * later stage.
 */
final class AggregateInput implements HeadSink, MemoryOwner {
  final Table table;
  private final Index[] indexes;
  private final BlobColumns blobs;
  private final StageWorklist worklist;
  private final int number;
  private DeltaDispatcher dispatcher = new DeltaDispatcher(null, 0, List.of());
  private int[] support = new int[8];

  AggregateInput(
      Table table, Index[] indexes, BlobColumns blobs, StageWorklist worklist, int number) {
    this.table = table;
    this.indexes = indexes;
    this.blobs = blobs;
    this.worklist = worklist;
    this.number = number;
  }

  /** Sets the receiver of this store's changes. */
  void propagateTo(DeltaDispatcher by) {
    dispatcher = by;
  }

  @Override
  public long[] key() {
    return table.key;
  }

  @Override
  public void derive() {
    throw new IllegalStateException("a transient rule derived a row of a retained aggregate input");
  }

  @Override
  public void support(int sign) {
    int row = table.add();
    if (row < 0) {
      row = ~row;
    } else {
      add(row);
    }
    int before = support[row];
    support[row] = before + sign;
    if (sign > 0) {
      worklist.budget.countDerivation();
      if (before == 0) {
        come(row);
      }
    } else if (before == 1) {
      dispatcher.dispatch(row, -1);
      for (Index index : indexes) {
        index.remove(row);
      }
    }
    if (support[row] == 0) {
      blobs.release(table, row);
      table.remove(row);
    }
  }

  private void add(int row) {
    if (row >= support.length) {
      support = Arrays.copyOf(support, Math.max(row + 1, 2 * support.length));
    }
    support[row] = 0;
    blobs.retain(table, row);
    worklist.budget.checkRoom(number, table);
  }

  private void come(int row) {
    for (Index index : indexes) {
      index.add(row);
    }
    dispatcher.dispatch(row, 1);
  }

  @Override
  public long usedBytes() {
    return table.usedBytes(indexes) + (long) Integer.BYTES * table.size();
  }

  @Override
  public void trim() {
    table.trim(indexes);
    support = Capacity.trim(support, table.top);
  }
}
