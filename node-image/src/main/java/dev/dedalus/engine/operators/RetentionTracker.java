package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.Table;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows that a relation retains across ticks, and reports changes to an optional {@link
 * RetentionListener}.
 */
public final class RetentionTracker {
  private @Nullable RetentionListener listener;
  private int count;

  /** Reports changes to a listener from now on. */
  public void logTo(RetentionListener by) {
    listener = by;
  }

  /** Records that a row is now retained, or no longer is. */
  void update(Table table, int row, boolean comes) {
    updateUnlogged(comes);
    if (listener != null) {
      listener.change(table, row, comes);
    }
  }

  /** Like {@link #update}, for a recovered change, which the log already has. */
  void updateUnlogged(boolean comes) {
    count += comes ? 1 : -1;
  }

  /** Whether a retained row may change without a call of {@link #update}. */
  boolean mayOverwrite(int row) {
    return listener == null || listener.isUnlogged(row);
  }

  boolean hasUnloggedRows() {
    return listener != null && listener.hasUnloggedRows();
  }

  /** Returns the number of retained rows. */
  public int count() {
    return count;
  }
}
