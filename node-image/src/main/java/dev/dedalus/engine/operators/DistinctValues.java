package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.IntList;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowComparator;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.RowMergeSort;
import dev.dedalus.engine.storage.SetEncoding;
import dev.dedalus.engine.storage.StoredRows;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.WorkMeter;
import java.util.List;

/** Computes the count, sum or set of the distinct values of some columns within a group. */
final class DistinctValues {
  private final int[] leaves;
  private final int[] handles;
  private final BlobPool blobs;
  private final Table values;
  private final RowMergeSort sort;
  private final SetEncoding.Builder set;
  private final IntList sorted = new IntList();

  DistinctValues(RowLayout body, List<Integer> over, LeafCodec codec) {
    RowLayout columns = RowLayout.of(over.stream().map(body.types()::get).toList());
    this.leaves = body.leavesOf(over);
    this.handles = columns.handles();
    this.blobs = codec.blobs();
    this.values = new Table(leaves.length);
    this.sort = new RowMergeSort(values, RowComparator.of(columns, codec));
    this.set = new SetEncoding.Builder(columns.leaves(), codec.blobs());
  }

  /** Collects the distinct values of the given rows. */
  DistinctValues collect(StoredRows body, IntList rows) {
    values.clear();
    for (int i = 0; i < rows.size; i++) {
      long[] cells = body.page(rows.items[i]);
      int from = body.offset(rows.items[i]);
      for (int leaf = 0; leaf < leaves.length; leaf++) {
        values.key[leaf] = cells[from + leaves[leaf]];
      }
      values.add();
    }
    return this;
  }

  /** Returns the number of distinct values. */
  int count() {
    return values.size();
  }

  /** The wrapping sum of their first column, with each value shifted to the right. */
  long sum(int shift) {
    long sum = 0;
    for (int row = 0; row < values.top; row++) {
      sum += values.cell(row, 0) >> shift;
    }
    return sum;
  }

  /** The handle of their set. */
  int set(StepBudget budget) {
    sorted.clear();
    long bytes = (long) values.top * leaves.length * Long.BYTES;
    for (int row = 0; row < values.top; row++) {
      sorted.add(row);
      for (int leaf : handles) {
        bytes += blobs.length((int) values.cell(row, leaf));
      }
    }
    // The buffer doubles, and is then copied.
    budget.reserve(3 * bytes);
    budget.work.visit(bytes / WorkMeter.BYTES_PER_VISIT, 0);
    sort.sort(sorted);
    set.clear();
    for (int i = 0; i < sorted.size; i++) {
      set.add(values.page(sorted.items[i]), values.offset(sorted.items[i]));
    }
    return set.handle();
  }

  /** Discards the values and releases excessive capacity. */
  void trim() {
    values.clear();
    values.trim();
    sorted.clear();
    sorted.trim();
    sort.trim();
  }
}
