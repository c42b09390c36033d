package dev.dedalus.engine.storage;

import java.util.SplittableRandom;

/**
 * The hash function for rows. Each column is multiplied by a factor for its position, and the sum
 * is mixed once, so that the multiplications can run in parallel. The factors differ between
 * processes, so that a client cannot choose values that collide.
 */
final class RowHash {
  private static final long MIX = 0x9E3779B97F4A7C15L;
  private static final long[] FACTORS = new SplittableRandom().longs(64).map(n -> n | 1).toArray();

  private RowHash() {}

  /** What a column adds to the sum. */
  static long part(int place, long column) {
    return (column + MIX) * FACTORS[place & (FACTORS.length - 1)];
  }

  /** Returns the hash of contiguous columns. */
  static int of(long[] cells, int from, int count) {
    long sum = 0;
    for (int i = 0; i < count; i++) {
      sum += part(i, cells[from + i]);
    }
    return of(sum);
  }

  /** Returns the hash of selected columns of a row. */
  static int of(long[] cells, int from, int[] columns) {
    long sum = 0;
    for (int i = 0; i < columns.length; i++) {
      sum += part(i, cells[from + columns[i]]);
    }
    return of(sum);
  }

  /** The hash of a sum. */
  static int of(long sum) {
    long mixed = (sum ^ (sum >>> 32)) * MIX;
    return (int) (mixed >>> 32);
  }
}
