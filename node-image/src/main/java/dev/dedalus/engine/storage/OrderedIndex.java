package dev.dedalus.engine.storage;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the rows of each key of a hash {@link Index}, for an {@link OrderedScan}.
 *
 * <p>Many rules that could use an order read few rows, or run rarely. The index therefore starts
 * empty, and scans use the hash index. Rows that a long scan reads in vain first pay for the
 * updates that the index would have needed, and then for sorting more rows, in the order of their
 * numbers. Scans use the index once it is complete. If updates outweigh its use again, it is
 * dropped. So no step sorts a large table, and a program that gains nothing maintains nothing.
 *
 * <p>A scan for the first rows must never read a long list, so its index is <em>eager</em>. In a
 * small table, the first scan builds all of it. In a large one, insertions do.
 */
public final class OrderedIndex {
  /** The size of a row's pointer to its block, and of its entry in a block that is half full. */
  static final long ROW_BYTES = 3 * Integer.BYTES;

  /** The number of rows that a scan may read without counting as long. */
  public static final int SHORT_SCAN_ROWS = 32;

  /** An update costs about as much as a scan of this many rows. */
  static final int UPDATE_COST = 16;

  /** Insertions build an eager index once its table has this many rows. */
  static final int EAGER_ROWS = 1 << 15;

  /** An eager index is needed once this many rows share their key with another row. */
  static final int SHARED_ROWS_MIN = 1 << 12;

  /** In a smaller table, it is dropped after so many updates for each row without a scan. */
  private static final int UNUSED_UPDATES_MAX = 8;

  private static final int ROWS_BUILT_PER_INSERTION = 8;
  private static final int ROWS_BUILT_PER_SCAN_MAX = 1 << 16;
  private static final int DEBT_MIN = 256;
  private static final int COMPLETE = Integer.MAX_VALUE;

  private final Table table;
  private final Index hashed;
  private RowOrder order;
  private long[] least;
  private boolean eager;
  private @Nullable SortedRows rows;

  /** The index holds the rows whose numbers are less than this. */
  private int covered;

  /** The updates that scans have not paid for. */
  private long debt;

  private long updatesSinceUse;

  /** The number of rows that scans have read, with or without the order. */
  long visited;

  OrderedIndex(Table table, Index hashed, RowOrder order) {
    this.table = table;
    this.hashed = hashed;
    this.order = order;
    this.least = new long[order.width()];
  }

  /** Makes this index serve another order too, if one of the two starts with the other. */
  boolean tryShare(List<RowOrder.Sorted> sorted, RowOrder other) {
    if (!order.agreesWith(sorted)) {
      return false;
    }
    if (other.width() > order.width()) {
      order = other;
      least = new long[other.width()];
      drop();
    }
    return true;
  }

  /** Builds the index when its lists get long, because a single unordered scan would be slow. */
  void makeEager() {
    eager = true;
  }

  RowOrder order() {
    return order;
  }

  Index hashed() {
    return hashed;
  }

  /** Returns the sorted rows for a scan, or null if the scan must use the hash index. */
  @Nullable SortedRows use() {
    updatesSinceUse = 0;
    if (isRequired()) {
      build(EAGER_ROWS);
    }
    if (covered != COMPLETE) {
      return null;
    }
    debt = Math.max(0, debt - table.size() / UPDATE_COST);
    return rows;
  }

  /** Records the cost that the order would have saved a scan, in rows. */
  void noteWaste(long wasted) {
    debt -= wasted / UPDATE_COST;
    if (debt < 0) {
      build((int) Math.min(-debt, ROWS_BUILT_PER_SCAN_MAX));
      debt = 0;
    }
  }

  /** Returns the first row of the key that the hash index holds. The key must have a row. */
  public int first() {
    SortedRows sorted = use();
    if (sorted != null) {
      visited++;
      return sorted.first(hashed.key);
    }
    int best = hashed.first();
    long walked = 0;
    for (int row = best; row != Table.NONE; row = hashed.next(row)) {
      if (walked++ == 0 || order.compare(row, least, false) < 0) {
        best = row;
        order.read(row, least);
      }
    }
    visited += walked;
    noteWaste(Math.max(0, walked - SHORT_SCAN_ROWS));
    return best;
  }

  private void build(int count) {
    if (covered == COMPLETE) {
      return;
    }
    if (rows == null) {
      rows = new SortedRows(order);
    }
    for (int added = 0; added < count && covered < table.top; covered++) {
      if (hashed.has(covered)) {
        rows.add(covered);
        added++;
      }
    }
    if (covered >= table.top) {
      covered = COMPLETE;
    }
  }

  /** Follows an insertion into the hash index. */
  void add(int row) {
    if (rows != null && row < covered) {
      rows.add(row);
    }
    if (table.size() >= EAGER_ROWS && isRequired()) {
      build(ROWS_BUILT_PER_INSERTION);
    }
    noteUpdate();
  }

  /** Follows a removal from the hash index. */
  void remove(int row) {
    if (rows != null && row < covered) {
      rows.remove(row);
    }
    noteUpdate();
  }

  private boolean isRequired() {
    return eager && table.size() - hashed.keys() >= SHARED_ROWS_MIN;
  }

  private boolean mayDrop() {
    return isRequired()
        ? table.size() < EAGER_ROWS && updatesSinceUse > (long) UNUSED_UPDATES_MAX * table.size()
        : covered != COMPLETE || table.size() <= Index.SUSPENDED_ROWS_MAX;
  }

  private void noteUpdate() {
    updatesSinceUse++;
    if (debt < DEBT_MIN + table.size() / 8) {
      debt++;
    } else if (rows != null && mayDrop()) {
      drop();
    }
  }

  private void drop() {
    rows = null;
    covered = 0;
  }

  /** Returns the heap space of the rows that have been sorted, with the spare capacity. */
  long allocatedBytes() {
    return rows == null ? 0 : rows.allocatedBytes();
  }

  /** Returns the number of rows that scans have read, without those of binary searches. */
  public long visited() {
    return visited;
  }

  /** Releases the capacity that the table no longer needs. */
  void trim() {
    if (rows != null) {
      rows.trim(table.capacity());
    }
  }
}
