package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Table;

/** Observes which rows a relation retains across ticks, so that the changes can be logged. */
public interface RetentionListener {
  /**
   * Reports that a row is now retained, or no longer is.
   *
   * @param from the offset of the row in {@code cells}
   */
  void change(long[] cells, int from, boolean retained);

  /** Like {@link #change}, for a row that keeps its number in a table while it is retained. */
  void change(Table table, int row, boolean retained);

  /** Whether the listener will read a retained row only later, when it logs its insertion. */
  boolean isUnlogged(int row);

  /** Whether the listener still has the numbers of rows that it will log later. */
  boolean hasUnloggedRows();
}
