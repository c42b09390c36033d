package dev.dedalus.engine;

import java.util.SplittableRandom;

/**
 * Hashes of rows: the sum of their columns, each times a factor of its place, mixed once at the
 * end. The products do not wait for one another. Factors differ from process to process, so that
 * nobody can choose values that collide.
 */
final class Hashing {
  private static final long MIX = 0x9E3779B97F4A7C15L;
  private static final long[] FACTORS = new SplittableRandom().longs(64).map(n -> n | 1).toArray();

  /** The hash of no columns. */
  static final int OF_NOTHING = of(0);

  private Hashing() {}

  /** What a column adds to the sum. */
  static long part(int place, long column) {
    return (column + MIX) * FACTORS[place & (FACTORS.length - 1)];
  }

  /** The hash of columns that stand one after the other. */
  static int of(long[] cells, int from, int count) {
    long sum = 0;
    for (int i = 0; i < count; i++) {
      sum += part(i, cells[from + i]);
    }
    return of(sum);
  }

  /** The same of some columns of a row. */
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
