package dev.dedalus.engine;

/**
 * One number of a group that follows its rows as they come and go, so that a fold need not look at
 * all.
 */
sealed interface Running {
  /**
   * The number after a row, whose leaves are in these cells from one on, has come (1) or gone (-1).
   * It begins with 0.
   */
  long follow(long before, long[] cells, int from, int sign);

  /** The sum of a leaf. */
  record Sum(int leaf) implements Running {
    @Override
    public long follow(long before, long[] cells, int from, int sign) {
      return before + sign * cells[from + leaf];
    }
  }

  /** Where in the cells the greatest (1) or least (-1) row begins, from 1. */
  record Best(LeafOrder order, int direction) implements Running {
    /** That row has gone: all have to be looked at. */
    static final long LOST = -1;

    @Override
    public long follow(long before, long[] cells, int from, int sign) {
      if (sign < 0 || before == LOST) {
        return before == from + 1L ? LOST : before;
      }
      return before == 0 || direction * order.compare(cells, from, cells, (int) before - 1) > 0
          ? from + 1L
          : before;
    }
  }
}
