package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.StoredRows;
import dev.dedalus.engine.storage.Table;
import java.util.Arrays;

/**
 * The rows of one store in the cogroup that is being computed. There are so few that lookups scan
 * them.
 */
public final class SmallRowSet implements HeadSink, StoredRows {
  /** The buffer for the row to add. */
  public final long[] key;

  /** All rows, one after the other. */
  public long[] cells;

  /** How many rows there are. */
  public int top;

  private final CogroupOperator cogroups;
  private final StageWorklist worklist;

  private final int width;
  private final int[] different;
  private final int rowsMax;

  /**
   * Creates an empty set.
   *
   * @param different the leaves in which the rows of a cogroup can differ
   */
  SmallRowSet(
      CogroupOperator cogroups, StageWorklist worklist, int[] different, int width, int rowsMax) {
    this.rowsMax = rowsMax;
    this.cogroups = cogroups;
    this.worklist = worklist;

    this.width = width;
    this.different = different;
    this.key = new long[width];
    this.cells = new long[4 * width];
  }

  @Override
  public long[] key() {
    return key;
  }

  /** Counts a derivation, even if the row is a duplicate. */
  public void countDerivation() {
    worklist.budget.countDerivation();
  }

  @Override
  public void derive() {
    countDerivation();
    for (int row = 0; row < top; row++) {
      if (isSame(row)) {
        return;
      }
    }
    int to = append();
    if (to != Table.NONE) {
      System.arraycopy(key, 0, cells, to, width);
    }
  }

  /**
   * Adds a row for the caller to fill, and returns its offset or {@link Table#NONE} if the set is
   * full.
   */
  public int append() {
    if (top == rowsMax) {
      cogroups.outgrow();
      return Table.NONE;
    }
    return reserve();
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

  /** Whether rows of a cogroup may differ in a leaf. */
  public boolean mayDiffer(int leaf) {
    return Arrays.stream(different).anyMatch(each -> each == leaf);
  }

  /** Adds a row that is known to be absent. */
  void add(long[] row, int from) {
    int to = reserve();
    System.arraycopy(row, from, cells, to, width);
  }

  private int reserve() {
    int to = top++ * width;
    if (to + width > cells.length) {
      cells = Arrays.copyOf(cells, 2 * (to + width));
    }
    return to;
  }

  @Override
  public void support(int sign) {
    throw new IllegalStateException("cogroup rows are recomputed, never retracted");
  }

  @Override
  public long[] page(int row) {
    return cells;
  }

  @Override
  public int offset(int row) {
    return row * width;
  }
}
