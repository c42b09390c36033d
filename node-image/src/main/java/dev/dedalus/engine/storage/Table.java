package dev.dedalus.engine.storage;

import static dev.dedalus.engine.storage.Pages.ENTRIES;
import static dev.dedalus.engine.storage.Pages.MASK;
import static dev.dedalus.engine.storage.Pages.SHIFT;

import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * A hash set of rows, each a fixed number of 64-bit columns in {@link Pages}. A row is identified
 * by a number, which is reused after the row is removed. To find or add a row, write it to {@link
 * #key} first.
 */
public final class Table implements StoredRows {
  /** The row number that means no row. */
  public static final int NONE = -1;

  /** The buffer for the row to find or add. */
  public final long[] key;

  public final int width;

  /** All row numbers in use are less than this. */
  public int top;

  private long[][] pages;
  private long[] firstPage;
  private int capacity = Pages.FIRST_ENTRIES;
  private final HashChains chains = new HashChains();
  private final AdaptiveHash hasher;
  private final IntList free = new IntList();
  private final TrimSchedule trimSchedule = new TrimSchedule();

  /** Whether a row was hashed since the last {@link #clear}. Most transient tables only append. */
  private boolean hashed;

  /** Creates an empty table whose rows have the given number of leaves. */
  public Table(int width) {
    this.width = width;
    this.key = new long[width];
    this.firstPage = new long[width * capacity];
    this.pages = new long[][] {firstPage};
    this.hasher = new AdaptiveHash(this, IntStream.range(0, width).toArray(), chains);
  }

  @Override
  public long[] page(int row) {
    return row < ENTRIES ? firstPage : pages[row >>> SHIFT];
  }

  @Override
  public int offset(int row) {
    return (row & MASK) * width;
  }

  /** Returns the page that begins with row 0. */
  public long[] firstPage() {
    return firstPage;
  }

  /** Returns one leaf of a row. */
  public long cell(int row, int leaf) {
    return page(row)[offset(row) + leaf];
  }

  /** Copies a row to the start of an array, such as the key of another table. */
  public void copy(int row, long[] to) {
    System.arraycopy(page(row), offset(row), to, 0, width);
  }

  /** The number of the row that {@link #key} holds, or {@link #NONE}. */
  public int find() {
    return find(key, 0);
  }

  /** Like {@link #find()}, for the row at an offset of another array. */
  public int find(long[] other, int from) {
    if (!hashed) {
      return top == 1 && isSame(0, other, from) ? 0 : NONE;
    }
    return findHashed(other, from);
  }

  private int findHashed(long[] other, int from) {
    int hash = hasher.ofKey(other, from);
    int row = chains.first(hash);
    while (row >= 0 && !(chains.hash(row) == hash && isSame(row, other, from))) {
      row = chains.next(row);
    }
    return row;
  }

  /** Whether a row equals the one at an offset of another array. */
  public boolean isSame(int row, long[] other, int from) {
    long[] cells = page(row);
    int at = offset(row);
    for (int i = 0; i < width; i++) {
      if (cells[at + i] != other[from + i]) {
        return false;
      }
    }
    return true;
  }

  /**
   * Adds the row that {@link #key} holds.
   *
   * @return the row's number, or its bitwise complement if the row was already present
   */
  public int add() {
    return add(key, 0);
  }

  /** Like {@link #add()}, for the row at an offset of another array. */
  public int add(long[] other, int from) {
    int hash = hasher.ofKey(other, from);
    int others = 0;
    for (int row = chains.first(hash); row >= 0; row = chains.next(row)) {
      if (chains.hash(row) == hash && isSame(row, other, from)) {
        return ~row;
      }
      others++;
    }
    int row = append(other, from);
    hasher.add(row, hash, others);
    hashed = true;
    return row;
  }

  /**
   * Appends a row without hashing it. It can be found only while it is the sole row, and only
   * {@link #clear} removes it.
   */
  public int append(long[] other, int from) {
    int row = hashed && free.size > 0 ? free.items[--free.size] : top++;
    if (row == capacity) {
      resize(Pages.capacityFor(row));
    }
    System.arraycopy(other, from, page(row), offset(row), width);
    return row;
  }

  private void resize(int rows) {
    pages = Pages.resize(pages, capacity, rows, width, long[]::new);
    firstPage = pages[0];
    capacity = rows;
  }

  /** Removes a row. */
  public void remove(int row) {
    chains.remove(row);
    free.add(row);
    trimSchedule.recordRemoval();
  }

  /** Gives a row other leaves, which no row has. It keeps its number. */
  public void overwrite(int row, long[] other, int from) {
    chains.remove(row);
    // The last free number is used first.
    free.add(row);
    add(other, from);
  }

  /** Removes all rows, in time proportional to their number. */
  public void clear() {
    if (hashed) {
      hashed = false;
      chains.clear(top);
      free.clear();
    }
    top = 0;
  }

  /** Like {@link #clear}, if a single row was appended. Otherwise it does nothing. */
  public void clearOnlyRow() {
    if (top == 1 && !hashed) {
      top = 0;
    }
  }

  /** The numbers of all rows that can be found. */
  public int[] rows() {
    return chains.all();
  }

  /** Whether the next row makes the table grow. */
  public boolean isFull() {
    return top == capacity && free.size == 0;
  }

  /** Hashes the appended rows and drops their duplicates. The remaining rows get new numbers. */
  public void deduplicate() {
    int appended = top;
    clear();
    for (int row = 0; row < appended; row++) {
      add(page(row), offset(row));
    }
  }

  /** How many rows there are. */
  public int size() {
    return top - free.size;
  }

  /** Returns the heap space that the rows occupy, with their entries in the given indexes. */
  public long usedBytes(Index... indexes) {
    long rowBytes = (long) width * Long.BYTES + HashChains.ENTRY_BYTES;
    for (Index index : indexes) {
      rowBytes += index.rowBytes();
    }
    return size() * rowBytes;
  }

  /** Like {@link #usedBytes}, but with the space of deleted rows and the spare capacity. */
  public long allocatedBytes(Index... indexes) {
    long bytes =
        (long) capacity * width * Long.BYTES + chains.allocatedBytes() + free.allocatedBytes();
    for (Index index : indexes) {
      bytes += index.allocatedBytes();
    }
    return bytes;
  }

  /**
   * Releases excessive capacity in this table and its indexes. Rows keep their numbers, so only the
   * space after the last row can be released.
   */
  public void trim(Index... indexes) {
    if (trimSchedule.isDue(top, size())) {
      lowerTop();
    }
    resize(Pages.trimmedCapacity(capacity, top));
    chains.trim(capacity);
    free.trim();
    for (Index index : indexes) {
      index.trim();
    }
  }

  /** Follows a row to its new number. The cells are at both numbers during the call. */
  public interface MoveListener {
    void moved(int from, int to);
  }

  /** Returns the number of unused row numbers below {@link #top}. */
  public int gaps() {
    return free.size;
  }

  /** Whether deleted rows have left enough gaps to pay for {@link #compact}. */
  public boolean isSparse() {
    return isSparse(Capacity.RETAINED);
  }

  /** Whether more than an eighth of the table, and more than so many rows, are gaps. */
  public boolean isSparse(int gapsTolerated) {
    return free.size > Math.max(gapsTolerated, top / 8);
  }

  /** Returns the number of rows that have space, which bounds all arrays indexed by row. */
  public int capacity() {
    return capacity;
  }

  /** Returns the space of the gaps, given that of the rows. */
  public long gapBytes(long usedBytes) {
    return usedBytes / Math.max(1, size()) * free.size;
  }

  /** Moves up to so many of the last rows into the first gaps, which changes their numbers. */
  public void compact(int rowsMax, MoveListener listener) {
    lowerTop();
    int highest = 0;
    int lowest = free.size - 1;
    for (int from = top - 1; from >= size() && free.size - lowest <= rowsMax; from--) {
      if (free.items[highest] == from) {
        highest++;
        continue;
      }
      int to = free.items[lowest];
      free.items[lowest--] = from;
      System.arraycopy(page(from), offset(from), page(to), offset(to), width);
      chains.remove(from);
      chains.add(to, chains.hash(from));
      listener.moved(from, to);
    }
    lowerTop();
    resize(Math.min(capacity, Pages.capacityFor(top)));
  }

  /** Drops the free numbers at the end, and makes the lowest of the others the next to be used. */
  private void lowerTop() {
    BitSet unused = new BitSet(top);
    for (int i = 0; i < free.size; i++) {
      unused.set(free.items[i]);
    }
    top = unused.previousClearBit(top - 1) + 1;
    free.clear();
    for (int row = unused.previousSetBit(top - 1); row >= 0; row = unused.previousSetBit(row - 1)) {
      free.add(row);
    }
    trimSchedule.recordTrim(size());
  }
}
