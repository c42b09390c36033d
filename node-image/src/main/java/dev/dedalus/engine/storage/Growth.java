package dev.dedalus.engine.storage;

/**
 * The sizes at which an array doubles. The arrays of a table, of its indexes and of its blobs fill
 * at the same rate. If all doubled at a power of two, a single step would copy all of them. Each
 * large array therefore doubles at its own distance after that point.
 *
 * <p>The memory limits rely on two properties. An array never grows to more than twice its entries,
 * and its capacity is less than a quarter above a power of two.
 *
 * @param phase the distance, in 64ths of the power of two
 */
public record Growth(int phase) {
  /** Smaller arrays double at powers of two, because copying all of them is quick. */
  static final int STAGGERED_MIN = 1 << 17;

  static final Growth BLOB_FIELDS = new Growth(15);
  static final Growth BLOB_LINKS = new Growth(13);
  static final Growth BLOB_BUCKETS = new Growth(12);

  /** Leaves a gap after the table's cells, which are its largest array and have the phase 0. */
  private static final int TABLE_PHASE_MIN = 3;

  private static final int TABLE_PHASES = 9;
  private static final int PARTS = 64;

  /** Returns the growth of the array with this number, among those that accompany one table. */
  static Growth ofTableArray(int number) {
    return new Growth(TABLE_PHASE_MIN + number % TABLE_PHASES);
  }

  /** Returns the next capacity of an array that is too short for a positive position. */
  public int capacityFor(int position) {
    int power = Integer.highestOneBit(position);
    return position < limit(power) ? limit(power) : 2 * limit(power);
  }

  /** Returns the number of entries that this array holds instead of a power of two. */
  int limit(int powerOfTwo) {
    return powerOfTwo < STAGGERED_MIN ? powerOfTwo : powerOfTwo + powerOfTwo / PARTS * phase;
  }
}
