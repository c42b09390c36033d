package dev.dedalus.engine;

import java.util.Arrays;

/** The rows that a store has in one bundle: few, so they are found by looking at each. */
final class Few implements Head {
  /** The columns of the row that is meant. */
  final long[] key;

  /** All rows, one after the other. */
  long[] cells;

  /** How many rows there are. */
  int top;

  private final Bundles bundles;
  private final Turns turns;
  private final int store;
  private final int width;
  private final int[] different;
  private final int rowsMax;

  /**
   * Without rows.
   *
   * @param different the leaves in which rows of a bundle may differ
   */
  Few(Bundles bundles, Turns turns, int store, int[] different, int width, int rowsMax) {
    this.rowsMax = rowsMax;
    this.bundles = bundles;
    this.turns = turns;
    this.store = store;
    this.width = width;
    this.different = different;
    this.key = new long[width];
    this.cells = new long[4 * width];
  }

  @Override
  public long[] key() {
    return key;
  }

  @Override
  public void derive() {
    turns.count(store);
    for (int row = 0; row < top; row++) {
      if (isSame(row)) {
        return;
      }
    }
    if (top == rowsMax) {
      bundles.outgrow();
      return;
    }
    add(key, 0);
  }

  private boolean isSame(int row) {
    int from = row * width;
    for (int leaf : different) {
      if (cells[from + leaf] != key[leaf]) {
        return false;
      }
    }
    return true;
  }

  /** Whether rows of a bundle may differ in a leaf. */
  boolean mayDiffer(int leaf) {
    return Arrays.stream(different).anyMatch(each -> each == leaf);
  }

  /** Adds a row that is not there. */
  void add(long[] row, int from) {
    int to = top++ * width;
    if (to + width > cells.length) {
      cells = Arrays.copyOf(cells, 2 * (to + width));
    }
    System.arraycopy(row, from, cells, to, width);
  }

  @Override
  public void support(int sign) {
    throw new IllegalStateException("rows of a bundle are derived anew, not taken back");
  }
}
