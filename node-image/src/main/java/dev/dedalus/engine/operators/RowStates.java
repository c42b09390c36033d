package dev.dedalus.engine.operators;

import static dev.dedalus.engine.storage.Pages.ENTRIES;
import static dev.dedalus.engine.storage.Pages.MASK;
import static dev.dedalus.engine.storage.Pages.SHIFT;

import dev.dedalus.engine.storage.Pages;
import java.util.Arrays;

/**
 * The flags of each row of a {@link CountedRelation}, and the numbers of its incremental
 * derivations for this tick and for the next. The three are adjacent in memory.
 */
public final class RowStates {
  /** The row is visible to joins. */
  public static final int PRESENT = 1;

  /** The row was retained from the previous tick, or the relation is persistent. */
  public static final int CARRIED = 1 << 1;

  static final int TOUCHED = 1 << 2;

  /** A transient rule derived the row in this tick. */
  static final int TRANSIENT = 1 << 3;

  /** A transient rule derived the row for the next tick. */
  static final int TRANSIENT_NEXT = 1 << 4;

  static final int TOUCHED_NEXT = 1 << 5;

  /** A forget rule allows the row to be deleted after this step. */
  static final int FORGETTABLE = 1 << 6;

  /** A deletion rule has matched the row in this tick. */
  static final int DELETED = 1 << 7;

  /** The first flag that other classes may use. A row keeps its number while it has any flag. */
  static final int FREE_FLAG = 1 << 8;

  private static final int SUPPORT = 1;
  private static final int NEXT_SUPPORT = 2;
  private static final int FIELDS = 3;

  static final long ROW_BYTES = FIELDS * Integer.BYTES;

  private int capacity = Pages.FIRST_ENTRIES;
  private int[][] pages = {new int[FIELDS * capacity]};

  private int[] firstPage = pages[0];

  RowStates() {}

  /** Whether a row has any of these flags. */
  public boolean has(int row, int flags) {
    return (page(row)[FIELDS * (row & MASK)] & flags) != 0;
  }

  void set(int row, int flags) {
    page(row)[FIELDS * (row & MASK)] |= flags;
  }

  /** Sets a flag, and returns whether the row lacked it. */
  boolean trySet(int row, int flag) {
    int[] page = page(row);
    int before = page[FIELDS * (row & MASK)];
    page[FIELDS * (row & MASK)] = before | flag;
    return (before & flag) == 0;
  }

  void unset(int row, int flags) {
    page(row)[FIELDS * (row & MASK)] &= ~flags;
  }

  /** Unsets flags, and returns all flags that the row had before. */
  int getAndUnset(int row, int flags) {
    int[] page = page(row);
    int before = page[FIELDS * (row & MASK)];
    page[FIELDS * (row & MASK)] = before & ~flags;
    return before;
  }

  void toggle(int row, int flags) {
    page(row)[FIELDS * (row & MASK)] ^= flags;
  }

  void addSupport(int row, int sign) {
    page(row)[FIELDS * (row & MASK) + SUPPORT] += sign;
  }

  boolean isSupported(int row) {
    return page(row)[FIELDS * (row & MASK) + SUPPORT] > 0;
  }

  void addNextSupport(int row, int sign) {
    page(row)[FIELDS * (row & MASK) + NEXT_SUPPORT] += sign;
  }

  boolean isSupportedNext(int row) {
    return page(row)[FIELDS * (row & MASK) + NEXT_SUPPORT] > 0;
  }

  /** Whether a row has no flag and no derivation. */
  boolean isUnused(int row) {
    int[] page = page(row);
    int at = FIELDS * (row & MASK);
    return (page[at] | page[at + SUPPORT] | page[at + NEXT_SUPPORT]) == 0;
  }

  /** Moves the state of a row to an unused number. */
  void move(int from, int to) {
    int at = FIELDS * (from & MASK);
    System.arraycopy(page(from), at, page(to), FIELDS * (to & MASK), FIELDS);
    Arrays.fill(page(from), at, at + FIELDS, 0);
  }

  /** Makes room for a row that the table has added. */
  void makeRoom(int row) {
    if (row >= capacity) {
      resize(Pages.capacityFor(row));
    }
  }

  /** Releases the capacity beyond that of the owner. */
  void trim(int capacityMax) {
    resize(Math.min(capacity, capacityMax));
  }

  private void resize(int rows) {
    pages = Pages.resize(pages, capacity, rows, FIELDS, int[]::new);
    firstPage = pages[0];
    capacity = rows;
  }

  long allocatedBytes() {
    return ROW_BYTES * capacity;
  }

  private int[] page(int row) {
    return row < ENTRIES ? firstPage : pages[row >>> SHIFT];
  }
}
