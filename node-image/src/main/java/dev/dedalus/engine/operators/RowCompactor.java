package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Index;
import java.util.List;

/**
 * Closes the gaps that deleted rows have left in a relation, so that its table can shrink. Rows get
 * new numbers, so only the relation itself and the given indexes may know them.
 */
final class RowCompactor {
  /** Bounds the pause between two steps. */
  private static final int ROWS_AT_ONCE = 1 << 14;

  private static final int GAPS_MIN = 2_048;

  private final CountedRelation rows;
  private final Index[] indexes;
  private boolean unfinished;

  RowCompactor(CountedRelation rows, List<Index> indexes) {
    this.rows = rows;
    this.indexes = indexes.toArray(Index[]::new);
  }

  /** Returns the heap space that a compaction could release. */
  long gapBytes() {
    return rows.table.isSparse(GAPS_MIN)
        ? rows.allocatedBytes() / rows.table.capacity() * rows.table.gaps()
        : 0;
  }

  /**
   * Moves some rows if that is due, and returns whether more should follow.
   *
   * @param eagerly whether a small table shrinks too, although it may soon grow again
   */
  boolean advance(boolean eagerly) {
    boolean isDue = eagerly ? rows.table.isSparse(GAPS_MIN) : rows.table.isSparse();
    if (!(unfinished || isDue) || !rows.mayRenumber()) {
      return false;
    }
    rows.table.compact(ROWS_AT_ONCE, this::move);
    rows.trim();
    rows.table.trim(indexes);
    unfinished = rows.table.gaps() > 0;
    return unfinished;
  }

  private void move(int from, int to) {
    rows.states.move(from, to);
    for (Index index : indexes) {
      index.move(from, to);
    }
  }
}
