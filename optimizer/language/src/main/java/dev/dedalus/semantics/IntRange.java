package dev.dedalus.semantics;

/** The integers from {@code low} to {@code high}, inclusive. The range is never empty. */
public record IntRange(long low, long high) {
  public IntRange {
    if (low > high) {
      throw new IllegalArgumentException("empty range " + low + ".." + high);
    }
  }

  /** Whether a value lies in the range. */
  public boolean contains(long value) {
    return low <= value && value <= high;
  }

  /**
   * Maps any value into the range. A value inside it is unchanged, and consecutive values outside
   * it stay distinct as far as the size of the range allows.
   */
  public long wrap(long value) {
    if (contains(value)) {
      return value;
    }
    // The size is unsigned, and is not 0, because the full range contains every value.
    return low + Long.remainderUnsigned(value, high - low + 1);
  }

  @Override
  public String toString() {
    return low + ".." + high;
  }
}
