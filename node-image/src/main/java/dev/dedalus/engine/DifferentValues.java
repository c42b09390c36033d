package dev.dedalus.engine;

import java.util.List;

/** The different values that some columns have in the rows of a group. */
final class DifferentValues {
  private final int[] leaves;
  private final int width;
  private final Table values;
  private final RowSort sort;
  private final SetBytes.Builder set;
  private final Numbers sorted = new Numbers();

  /** Of some columns of a body. */
  DifferentValues(Columns body, List<Integer> over, Codec codec) {
    Columns columns = Columns.of(over.stream().map(body.types()::get).toList());
    this.leaves = body.leavesOf(over);
    this.width = body.width();
    this.values = new Table(leaves.length);
    this.sort = new RowSort(values, LeafOrder.of(columns, codec));
    this.set = new SetBytes.Builder(columns.leaves(), codec.texts());
  }

  /** Finds those of some rows. */
  DifferentValues of(long[] body, Numbers rows) {
    values.clear();
    for (int i = 0; i < rows.size; i++) {
      for (int leaf = 0; leaf < leaves.length; leaf++) {
        values.key[leaf] = body[rows.items[i] * width + leaves[leaf]];
      }
      values.add();
    }
    return this;
  }

  /** How many there are. */
  int count() {
    return values.size();
  }

  /** The sum of their first column. */
  long sum() {
    long sum = 0;
    for (int row = 0; row < values.top; row++) {
      sum += values.cells[row * values.width];
    }
    return sum;
  }

  /** The handle of their set. */
  int set() {
    sorted.clear();
    for (int row = 0; row < values.top; row++) {
      sorted.add(row);
    }
    sort.sort(sorted);
    set.clear();
    for (int i = 0; i < sorted.size; i++) {
      set.add(values.cells, sorted.items[i] * values.width);
    }
    return set.handle();
  }
}
