package dev.dedalus.engine.operators;

import static dev.dedalus.engine.storage.Pages.ENTRIES;
import static dev.dedalus.engine.storage.Pages.MASK;
import static dev.dedalus.engine.storage.Pages.SHIFT;

import dev.dedalus.engine.storage.Pages;

/**
 * The flags of each row of a {@link CountedRelation}, and the numbers of its incremental
 * derivations for this tick and for the next. The three are adjacent in memory.
 */
public final class RowStates {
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

  void unset(int row, int flags) {
    page(row)[FIELDS * (row & MASK)] &= ~flags;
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

  /** Makes room for a row that the table has added. */
  void makeRoom(int row) {
    if (row >= capacity) {
      resize(Pages.capacityFor(row));
    }
  }

  /** Releases excessive capacity. All rows must have numbers less than {@code top}. */
  void trim(int top) {
    resize(Pages.trimmedCapacity(capacity, top));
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
