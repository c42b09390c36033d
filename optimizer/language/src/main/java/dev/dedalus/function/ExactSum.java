package dev.dedalus.function;

/**
 * Decides whether a sum of fewer than 2^31 integers fits into 64 bits, whatever their order. The
 * caller keeps two wrapping sums: that of the values, and that of their upper halves.
 */
public final class ExactSum {
  /** The right shift that gives the upper half of a value. */
  public static final int UPPER_SHIFT = 32;

  private ExactSum() {}

  /** Whether the wrapped sum is the exact one. */
  public static boolean fits(long wrapped, long upperHalves) {
    long lowerHalves = wrapped - (upperHalves << UPPER_SHIFT);
    long upper = upperHalves + (lowerHalves >>> UPPER_SHIFT);
    return upper == (int) upper;
  }
}
