package dev.dedalus.wal;

import java.util.Arrays;

/**
 * Sorts changes of distinct rows by relation and then by the bytes of the row. Each round packs the
 * next few bytes of each row and its index into a {@code long} and sorts those. Rows that are equal
 * so far go on to the next round, so few rows are compared in full.
 */
final class RowOrder {
  /** Ranges of at most this size use insertion sort. */
  private static final int FEW = 16;

  /** The number of row bytes that one round examines. */
  private static final int AT_ONCE = 3;

  private final byte[] bytes;
  private final int[] starts;
  private final int[] before;
  private final long[] keys;

  private RowOrder(byte[] bytes, int[] starts) {
    this.bytes = bytes;
    this.starts = starts;
    this.before = new int[starts.length];
    this.keys = new long[starts.length];
  }

  /**
   * Sorts the offsets in place.
   *
   * @param bytes the encoded changes
   * @param starts the offset of each change
   */
  static void sort(byte[] bytes, int[] starts) {
    new RowOrder(bytes, starts).sort(0, starts.length, -AT_ONCE);
  }

  /**
   * Sorts a range.
   *
   * @param depth the length of the rows' common prefix; negative if their relations may differ
   */
  private void sort(int from, int to, int depth) {
    if (to - from <= FEW) {
      insert(from, to);
      return;
    }
    int equal = depth;
    do {
      order(from, to, equal);
      equal += AT_ONCE;
    } while (keys[from] >>> Integer.SIZE == keys[to - 1] >>> Integer.SIZE);
    sortEqual(from, to, equal);
  }

  private void order(int from, int to, int depth) {
    for (int i = from; i < to; i++) {
      keys[i] = (long) key(starts[i], depth) << Integer.SIZE | i;
    }
    Arrays.sort(keys, from, to);
    System.arraycopy(starts, from, before, from, to - from);
    for (int i = from; i < to; i++) {
      starts[i] = before[(int) keys[i]];
    }
  }

  /** Sorts each run of equal keys, whose rows have a common prefix of {@code depth} bytes. */
  private void sortEqual(int from, int to, int depth) {
    for (int begin = from; begin < to; ) {
      long key = keys[begin] >>> Integer.SIZE;
      int end = begin + 1;
      while (end < to && keys[end] >>> Integer.SIZE == key) {
        end++;
      }
      sort(begin, end, depth);
      begin = end;
    }
  }

  /** Packs a row's next bytes and their count, so that a prefix sorts before longer rows. */
  private int key(int start, int depth) {
    if (depth < 0) {
      return ChangeCursor.relation(bytes, start);
    }
    int left = Math.min(ChangeCursor.length(bytes, start) - depth, AT_ONCE);
    int key = 0;
    for (int i = 0; i < AT_ONCE; i++) {
      key = key << Byte.SIZE | (i < left ? bytes[start + ChangeCursor.HEAD + depth + i] & 0xff : 0);
    }
    return key << 2 | left;
  }

  private void insert(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      int start = starts[i];
      int at = i;
      for (; at > from && ChangeCursor.compare(bytes, starts[at - 1], bytes, start) > 0; at--) {
        starts[at] = starts[at - 1];
      }
      starts[at] = start;
    }
  }
}
