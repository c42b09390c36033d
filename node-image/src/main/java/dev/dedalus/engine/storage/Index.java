package dev.dedalus.engine.storage;

import static dev.dedalus.engine.storage.Pages.ENTRIES;
import static dev.dedalus.engine.storage.Pages.MASK;
import static dev.dedalus.engine.storage.Pages.SHIFT;

import java.util.Arrays;
import java.util.List;

/**
 * A secondary hash index on some columns of a {@link Table}. Rows with equal keys form a linked
 * list. To look up a key, write it to {@link #key} first.
 *
 * <p>Many indexes serve rare events, such as an election. An index that was not queried while its
 * rows were replaced several times is suspended: it only records which rows exist, and the next
 * lookup rebuilds it. The index of a table that only grows can also be {@linkplain #defer
 * deferred}.
 *
 * <p>While an index on fewer columns has one row for each key, that one serves the lookups of this
 * index, which is therefore suspended too. A log thus needs no index on (slot, term) beside that on
 * its slot.
 */
public final class Index {
  /** A larger index is never suspended, because rebuilding it would pause the node. */
  static final int SUSPENDED_ROWS_MAX = 1 << 16;

  /** The index is suspended after this many times its capacity in removals without a lookup. */
  private static final int REPLACEMENTS = 4;

  private static final long LINK_BYTES = 2 * Integer.BYTES;

  /** The buffer for the key to look up. */
  public final long[] key;

  private final Table table;
  private final int[] columns;

  /** The first row of each list, unless the key is empty. */
  private final HashChains firsts = new HashChains();

  private final AdaptiveHash hasher;

  /** The first row of the only list if the key is empty. */
  private int firstOfAll = Table.NONE;

  /**
   * For each row, the next and then the previous row of its list. The last row has the complement
   * of the first as its next, and the first row has the last as its previous. The previous row is
   * stored plus 1, and 0 marks a row that is not in the index.
   */
  private int[][] links = {new int[2 * Pages.FIRST_ENTRIES]};

  private int[] firstLinks = links[0];

  private int capacity = Pages.FIRST_ENTRIES;
  private OrderedIndex[] orders = {};

  /** The indexes of the same rows whose columns are some of these. */
  private Index[] coarser = {};

  private int size;
  private int removalsSinceLookup;
  private boolean suspended;

  /** Whether the next lookup must add all rows of the table. */
  private boolean deferred;

  /** Whether no row has been added since the index was cleared. */
  private boolean clear = true;

  public Index(Table table, int[] columns) {
    this.table = table;
    this.columns = columns;
    this.key = new long[columns.length];
    this.hasher = new AdaptiveHash(table, columns, firsts);
  }

  /** Lets the indexes of a table serve each other's lookups. They must all get the same rows. */
  public static void share(List<Index> all) {
    for (Index index : all) {
      index.coarser = all.stream().filter(index::refines).toArray(Index[]::new);
    }
  }

  /** Whether the other columns are some of these, in the same order. */
  private boolean refines(Index other) {
    int found = 0;
    for (int column : columns) {
      if (found < other.columns.length && other.columns[found] == column) {
        found++;
      }
    }
    return found > 0 && found == other.columns.length && found < columns.length;
  }

  /** Whether a row stays in its place if only leaves other than these change. */
  public boolean dependsOnlyOn(int[] leaves) {
    return orders.length == 0
        && Arrays.stream(columns)
            .allMatch(own -> Arrays.stream(leaves).anyMatch(leaf -> leaf == own));
  }

  /** The first row with these columns, or {@link Table#NONE}. */
  public int first() {
    if (clear && !deferred) {
      return Table.NONE;
    }
    if (staysDeferred()) {
      return table.top == 1 && isKey(0) ? 0 : Table.NONE;
    }
    return firstLinked();
  }

  /** A tick usually handles one request, and comparing its row costs less than indexing it. */
  private boolean staysDeferred() {
    return deferred && table.top <= 1;
  }

  private int firstLinked() {
    if (columns.length == 0) {
      return firstOfAll();
    }
    for (Index other : coarser) {
      if (!other.suspended && other.firsts.size() == size) {
        return firstThrough(other);
      }
    }
    return firstHashed();
  }

  private int firstThrough(Index unique) {
    for (int own = 0, i = 0; i < unique.columns.length; own++) {
      if (columns[own] == unique.columns[i]) {
        unique.key[i++] = key[own];
      }
    }
    int row = unique.firstHashed();
    return row >= 0 && isKey(row) ? row : Table.NONE;
  }

  private int firstHashed() {
    noteLookup();
    int hash = hasher.ofKey(key, 0);
    int row = firsts.first(hash);
    while (row >= 0 && !(firsts.hash(row) == hash && isKey(row))) {
      row = firsts.next(row);
    }
    return row;
  }

  /** Like {@link #first}, for an index with an empty key. */
  public int firstOfAll() {
    if (staysDeferred()) {
      return table.top == 1 ? 0 : Table.NONE;
    }
    noteLookup();
    return firstOfAll;
  }

  private void noteLookup() {
    removalsSinceLookup = 0;
    if (suspended || deferred) {
      rebuild();
    }
  }

  /**
   * Returns the next row with the same key, or {@link Table#NONE}. No row may have been removed
   * since {@link #first}.
   */
  public int next(int row) {
    return deferred || suspended ? Table.NONE : Math.max(after(row), Table.NONE);
  }

  private int after(int row) {
    return linksOf(row)[2 * (row & MASK)];
  }

  private void setAfter(int row, int after) {
    linksOf(row)[2 * (row & MASK)] = after;
  }

  private int before(int row) {
    return linksOf(row)[2 * (row & MASK) + 1] - 1;
  }

  private void setBefore(int row, int before) {
    linksOf(row)[2 * (row & MASK) + 1] = before + 1;
  }

  private boolean isKey(int row) {
    long[] cells = table.page(row);
    int from = table.offset(row);
    for (int i = 0; i < columns.length; i++) {
      if (cells[from + columns[i]] != key[i]) {
        return false;
      }
    }
    return true;
  }

  private boolean isSame(int row, int other) {
    for (int column : columns) {
      if (table.cell(row, column) != table.cell(other, column)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Makes the first lookup in a table of several rows index them all, which replaces the calls of
   * {@link #add}. The index must be empty, and the table must not have removed a row.
   */
  public void defer() {
    deferred = true;
  }

  /** Indexes a row that was added to the table. */
  public void add(int row) {
    if (row >= capacity) {
      makeRoom(row);
    }
    clear = false;
    size++;
    if (suspended) {
      setBefore(row, row);
    } else {
      link(row);
    }
    for (OrderedIndex order : orders) {
      order.add(row);
    }
  }

  private void makeRoom(int row) {
    resize(Pages.capacityFor(row));
    if (suspended && capacity > SUSPENDED_ROWS_MAX) {
      rebuild();
    }
  }

  private void resize(int rows) {
    links = Pages.resize(links, capacity, rows, 2, int[]::new);
    firstLinks = links[0];
    capacity = rows;
  }

  private void link(int row) {
    if (columns.length == 0) {
      firstOfAll = firstOfAll < 0 ? startList(row) : append(firstOfAll, row);
      return;
    }
    int hash = hasher.ofRow(row);
    int others = 0;
    for (int first = firsts.first(hash); first >= 0; first = firsts.next(first)) {
      if (firsts.hash(first) == hash && isSame(first, row)) {
        append(first, row);
        return;
      }
      others++;
    }
    hasher.add(startList(row), hash, others);
  }

  private int startList(int row) {
    setAfter(row, ~row);
    setBefore(row, row);
    return row;
  }

  /** Appends a row to a list, and returns the first row of that list. */
  private int append(int first, int row) {
    int last = before(first);
    setAfter(last, row);
    setAfter(row, ~first);
    setBefore(row, last);
    setBefore(first, row);
    return first;
  }

  /** Removes a row from the index. */
  public void remove(int row) {
    size--;
    if (!suspended) {
      unlink(row);
    }
    setBefore(row, Table.NONE);
    for (OrderedIndex order : orders) {
      order.remove(row);
    }
  }

  /** Follows a row that {@link Table#compact} has moved, if it is in the index. */
  public void move(int from, int to) {
    if (has(from)) {
      remove(from);
      add(to);
    }
  }

  private void unlink(int row) {
    int after = after(row);
    int before = before(row);
    if (after(before) >= 0) {
      setAfter(before, after);
      setBefore(after < 0 ? ~after : after, before);
    } else {
      replaceFirst(row, after);
      if (after >= 0) {
        setBefore(after, before);
        setAfter(before, ~after);
      }
    }
    suspended = capacity <= SUSPENDED_ROWS_MAX && ++removalsSinceLookup > REPLACEMENTS * capacity;
  }

  /** Replaces the first row of a list by its successor, which is negative if there is none. */
  private void replaceFirst(int row, int successor) {
    if (columns.length == 0) {
      firstOfAll = Math.max(successor, Table.NONE);
      return;
    }
    firsts.remove(row);
    if (successor >= 0) {
      firsts.add(successor, firsts.hash(row));
    }
  }

  private void rebuild() {
    if (deferred) {
      deferred = false;
      for (int row = 0; row < table.top; row++) {
        add(row);
      }
      return;
    }
    suspended = false;
    firstOfAll = Table.NONE;
    firsts.clear(capacity);
    for (int row = 0; row < capacity; row++) {
      if (has(row)) {
        link(row);
      }
    }
  }

  /**
   * Returns an index that sorts the rows of each key, and follows the changes of this index. This
   * index must never be cleared or deferred.
   */
  public OrderedIndex orderedBy(List<RowOrder.Sorted> sorted, LeafCodec codec) {
    RowOrder order = new RowOrder(table, columns, sorted, codec);
    for (OrderedIndex known : orders) {
      if (known.tryShare(sorted, order)) {
        return known;
      }
    }
    orders = Arrays.copyOf(orders, orders.length + 1);
    orders[orders.length - 1] = new OrderedIndex(table, this, order);
    return orders[orders.length - 1];
  }

  /** Whether a row is in the index. */
  boolean has(int row) {
    return row < capacity && before(row) >= 0;
  }

  /** Returns the number of distinct keys, as of the last time that it was not suspended. */
  int keys() {
    return columns.length == 0 ? 1 : firsts.size();
  }

  /** Whether the index currently only records which rows exist. */
  boolean isSuspended() {
    return suspended;
  }

  /** Removes all rows. Call this before the table is cleared. */
  public void clear() {
    deferred = false;
    if (!clear) {
      clear = true;
      size = 0;
      firstOfAll = Table.NONE;
      firsts.clear(table.top);
      for (int row = Math.min(table.top, capacity) - 1; row >= 0; row--) {
        setBefore(row, Table.NONE);
      }
    }
  }

  /** Returns the most heap space that a row takes in this index and in its ordered indexes. */
  public long rowBytes() {
    return LINK_BYTES
        + (columns.length == 0 ? 0 : HashChains.ENTRY_BYTES)
        + orders.length * OrderedIndex.ROW_BYTES;
  }

  /** Returns the heap space of the arrays, with their spare capacity. */
  long allocatedBytes() {
    long bytes = capacity * LINK_BYTES + firsts.allocatedBytes();
    for (OrderedIndex order : orders) {
      bytes += order.allocatedBytes();
    }
    return bytes;
  }

  /** Releases the capacity that the table no longer needs. */
  void trim() {
    for (OrderedIndex order : orders) {
      order.trim();
    }
    int trimmed = Math.min(capacity, table.capacity());
    if (trimmed == capacity) {
      return;
    }
    if (suspended) {
      // The chains still hold rows that were removed since the suspension.
      rebuild();
    }
    resize(trimmed);
    firsts.trim(capacity);
  }

  private int[] linksOf(int row) {
    return row < ENTRIES ? firstLinks : links[row >>> SHIFT];
  }
}
