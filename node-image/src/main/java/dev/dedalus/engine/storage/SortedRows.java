package dev.dedalus.engine.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Row numbers in a {@link RowOrder}, as a B-tree of two levels: a sorted directory of linked
 * blocks. A search compares rows in the table, so the tree stores no keys. Each row also points to
 * its block, so a removal compares nothing, and an insertion at the high end compares one row.
 *
 * <p>Any two adjacent blocks together are more than half as large as a full one.
 */
final class SortedRows {
  static final int BLOCK_ROWS = 256;

  /** The square root of a block's size, so that a search in a block prefetches twice. */
  private static final int PREFETCH_ROWS = 16;

  /** The rows of this many blocks are assumed to be in the processor's cache. */
  private static final int CACHED_BLOCKS = 256;

  /** Only keeps the compiler from removing the reads of a prefetch. */
  long prefetched;

  private final RowOrder order;
  private final long[] probe;
  private final Cursor place = new Cursor();
  private final List<Block> blocks = new ArrayList<>();

  /** The first row of each block. */
  private int[] firstRows = new int[1];

  private @Nullable Block[][] blockOfRow = {new Block[Pages.FIRST_ENTRIES]};

  private int capacity = Pages.FIRST_ENTRIES;

  /** The block that was removed last, so that a queue of constant length does not allocate. */
  private @Nullable Block spare;

  private static final class Block {
    final int[] rows = new int[BLOCK_ROWS];
    int size;
    @Nullable Block previous;
    @Nullable Block next;
  }

  /** A position, which is valid until a row is added or removed. */
  static final class Cursor {
    private @Nullable Block block;
    private int at;

    /** Returns the row at this position, or {@link Table#NONE} at the end. */
    int row() {
      if (block != null && at == block.size) {
        block = block.next;
        at = 0;
      }
      return block == null ? Table.NONE : block.rows[at];
    }

    /** Moves past the row that {@link #row} has returned. */
    void advance() {
      at++;
    }
  }

  SortedRows(RowOrder order) {
    this.order = order;
    this.probe = new long[order.width()];
  }

  /**
   * Moves a cursor to the first row that is not less than a probe.
   *
   * @param after whether to skip the rows that equal the probe
   */
  void seek(Cursor cursor, long[] target, boolean isPrefix, boolean after) {
    int number = countBefore(firstRows, blocks.size(), target, isPrefix, after);
    if (number == 0) {
      cursor.block = blocks.isEmpty() ? null : blocks.getFirst();
      cursor.at = 0;
    } else {
      Block block = blocks.get(number - 1);
      cursor.block = block;
      cursor.at = countBefore(block.rows, block.size, target, isPrefix, after);
    }
  }

  /** Returns the first row that is not less than a probe, or {@link Table#NONE}. */
  int first(long[] target) {
    seek(place, target, false, false);
    return place.row();
  }

  /** Counts the sorted rows that come before the position of a {@link #seek}. */
  private int countBefore(int[] rows, int size, long[] target, boolean isPrefix, boolean after) {
    // The first row is tried first, because queues are read at their low end.
    if (size == 0 || !isBefore(rows[0], target, isPrefix, after)) {
      return 0;
    }
    int last = 0;
    for (int step = Math.max(Integer.highestOneBit(size), BLOCK_ROWS / 2); step > 0; step /= 2) {
      if (exceedsCache() && (step == BLOCK_ROWS / 2 || step == PREFETCH_ROWS / 2)) {
        prefetched +=
            order.prefetchForSearch(
                rows, last, Math.min(size, last + 2 * step), 2 * step / PREFETCH_ROWS);
      }
      if (last + step < size && isBefore(rows[last + step], target, isPrefix, after)) {
        last += step;
      }
    }
    return last + 1;
  }

  /** Loads the rows from a cursor on into the processor's cache, up to the end of its block. */
  void prefetch(Cursor cursor, int count) {
    if (cursor.row() >= 0 && exceedsCache()) {
      Block block = Objects.requireNonNull(cursor.block);
      prefetched +=
          order.prefetch(block.rows, cursor.at, Math.min(block.size, cursor.at + count), 1);
    }
  }

  private boolean exceedsCache() {
    return blocks.size() > CACHED_BLOCKS;
  }

  private boolean isBefore(int row, long[] target, boolean isPrefix, boolean after) {
    int side = order.compare(row, target, isPrefix);
    return side < 0 || (after && side == 0);
  }

  /** Inserts a row after those that equal it. */
  void add(int row) {
    if (row >= capacity) {
      resize(Pages.capacityFor(row));
    }
    order.read(row, probe);
    Block last = blocks.isEmpty() ? null : blocks.getLast();
    if (last == null || order.compare(last.rows[last.size - 1], probe, false) <= 0) {
      Block block = last == null || last.size == BLOCK_ROWS ? addBlock(blocks.size(), row) : last;
      insert(block, block.size, row);
      return;
    }
    seek(place, probe, false, true);
    Block block = Objects.requireNonNull(place.block);
    if (block.size == BLOCK_ROWS) {
      Block upper = addBlock(numberOf(block) + 1, block.rows[BLOCK_ROWS / 2]);
      move(block, BLOCK_ROWS / 2, upper);
      if (place.at > block.size) {
        insert(upper, place.at - block.size, row);
        return;
      }
    }
    insert(block, place.at, row);
    firstRows[0] = blocks.getFirst().rows[0];
  }

  private void insert(Block block, int at, int row) {
    System.arraycopy(block.rows, at, block.rows, at + 1, block.size - at);
    block.rows[at] = row;
    block.size++;
    setBlock(row, block);
  }

  private void setBlock(int row, @Nullable Block block) {
    blockOfRow[row >>> Pages.SHIFT][row & Pages.MASK] = block;
  }

  private void resize(int rows) {
    blockOfRow = Pages.resize(blockOfRow, capacity, rows, 1, Block[]::new);
    capacity = rows;
  }

  /** Removes a row. Its cells must still be in the table. */
  void remove(int row) {
    Block block = Objects.requireNonNull(blockOfRow[row >>> Pages.SHIFT][row & Pages.MASK]);
    setBlock(row, null);
    if (block.size == 1) {
      removeBlock(numberOf(block));
      return;
    }
    int at = 0;
    while (block.rows[at] != row) {
      at++;
    }
    if (at == 0) {
      firstRows[numberOf(block)] = block.rows[1];
    }
    System.arraycopy(block.rows, at + 1, block.rows, at, --block.size - at);
    mergeIfSmall(block, block.next);
    mergeIfSmall(block.previous, block);
  }

  private void mergeIfSmall(@Nullable Block lower, @Nullable Block upper) {
    if (lower != null && upper != null && lower.size + upper.size <= BLOCK_ROWS / 2) {
      int number = numberOf(upper);
      move(upper, 0, lower);
      removeBlock(number);
    }
  }

  /** Moves the rows from a position on to the end of another block. */
  private void move(Block from, int first, Block to) {
    for (int at = first; at < from.size; at++) {
      to.rows[to.size++] = from.rows[at];
      setBlock(from.rows[at], to);
    }
    from.size = first;
  }

  private int numberOf(Block block) {
    order.read(block.rows[0], probe);
    int number = countBefore(firstRows, blocks.size(), probe, false, false);
    while (!blocks.get(number).equals(block)) {
      number++;
    }
    return number;
  }

  private Block addBlock(int number, int firstRow) {
    if (blocks.size() == firstRows.length) {
      firstRows = Arrays.copyOf(firstRows, 2 * firstRows.length);
    }
    System.arraycopy(firstRows, number, firstRows, number + 1, blocks.size() - number);
    firstRows[number] = firstRow;
    Block block = spare == null ? new Block() : spare;
    spare = null;
    block.size = 0;
    link(number == 0 ? null : blocks.get(number - 1), block);
    link(block, number == blocks.size() ? null : blocks.get(number));
    blocks.add(number, block);
    return block;
  }

  private void removeBlock(int number) {
    Block block = blocks.remove(number);
    System.arraycopy(firstRows, number + 1, firstRows, number, blocks.size() - number);
    link(block.previous, block.next);
    block.previous = null;
    block.next = null;
    spare = block;
  }

  private static void link(@Nullable Block lower, @Nullable Block upper) {
    if (lower != null) {
      lower.next = upper;
    }
    if (upper != null) {
      upper.previous = lower;
    }
  }

  /** Releases the capacity beyond that of the owner. */
  void trim(int capacityMax) {
    resize(Math.min(capacity, capacityMax));
  }

  /** Returns the heap space of the blocks, and of the rows' pointers to them. */
  long allocatedBytes() {
    return Integer.BYTES * ((long) blocks.size() * BLOCK_ROWS + capacity);
  }
}
