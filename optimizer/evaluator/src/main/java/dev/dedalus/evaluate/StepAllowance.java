package dev.dedalus.evaluate;

/**
 * The {@link StepLimits} of one step. Both engines enforce these numbers.
 *
 * @param ticks the number of ticks in the step
 * @param rows the number of distinct rows that one relation may gain in one tick
 * @param rangeValues the number of values of a range, including those of the ranges inside it
 * @param derivations the number of derivations in one tick; only a fixed budget limits them
 * @param unwatchedRows the number of rows that the step may derive before its memory is checked
 * @param heapBytes the heap space that rows may fill after that
 * @param work the work that the step may do regardless of its data; see {@link WorkMeter}
 * @param arrivals the number of the step's arrivals
 * @param request the budget of each request in the step
 */
public record StepAllowance(
    long ticks,
    long rows,
    long rangeValues,
    long derivations,
    long unwatchedRows,
    long heapBytes,
    long work,
    long arrivals,
    RequestBudget request) {

  /** A limit that is never reached, and to which counts can be added without overflow. */
  static final long UNLIMITED = Long.MAX_VALUE / 4;

  /** No limits, for ticks that only restore what was derived before. */
  public static final StepAllowance ANY = ofTicks(UNLIMITED);

  static StepAllowance ofTicks(long ticks) {
    return new StepAllowance(
        ticks,
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        UNLIMITED,
        0,
        RequestBudget.STANDARD);
  }

  /** Whether this is a {@link StepLimits#asFixedBudget fixed budget}. */
  boolean isFixed() {
    return derivations != UNLIMITED;
  }

  /** Returns this allowance with a limit on memory that applies from the first row on. */
  StepAllowance withinHeap(long bytes) {
    return new StepAllowance(
        ticks, rows, rangeValues, derivations, 0, bytes, work, arrivals, request);
  }

  /** Multiplies two numbers that are not negative, up to {@link #UNLIMITED}. */
  static long product(long a, long b) {
    return b > 0 && a > UNLIMITED / b ? UNLIMITED : a * b;
  }

  /** Returns the number of integers from low to high, or a number above every limit. */
  public static long rangeSize(long low, long high) {
    if (high < low) {
      return 0;
    }
    long distance = high - low;
    return distance < 0 || distance > UNLIMITED ? UNLIMITED + 1 : distance + 1;
  }
}
