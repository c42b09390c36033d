package dev.dedalus.quota;

/**
 * The size of stored answers.
 *
 * @param countedBytes {@link #ROW_BYTES} for each row, plus its values of variable length. The
 *     budget, the credit of routers and the metrics use this unit
 * @param heapBytes what the same rows take of the memory quota
 */
public record AnswerUsage(long countedBytes, long heapBytes) {
  /** What a row counts as, besides its values of variable length. */
  public static final int ROW_BYTES = 128;

  public static final AnswerUsage NONE = new AnswerUsage(0, 0);

  /** The heap space of a counted byte, where it cannot be measured. */
  private static final int ESTIMATED_FACTOR = 3;

  /** Returns the size of rows whose heap space is not known. */
  public static AnswerUsage estimated(long rows, long valueBytes) {
    long counted = rows * ROW_BYTES + valueBytes;
    return new AnswerUsage(counted, ESTIMATED_FACTOR * counted);
  }

  /** Returns the size of rows that take this much heap space, besides their values. */
  public static AnswerUsage measured(long rows, long valueBytes, long tableBytes) {
    return new AnswerUsage(rows * ROW_BYTES + valueBytes, tableBytes + valueBytes);
  }

  /** Returns the size of both sets of answers together. */
  public AnswerUsage plus(AnswerUsage other) {
    return new AnswerUsage(countedBytes + other.countedBytes, heapBytes + other.heapBytes);
  }

  /** Returns how many counted bytes of such answers fit in some heap space. */
  long countedIn(long heap) {
    double factor = countedBytes == 0 ? ESTIMATED_FACTOR : (double) heapBytes / countedBytes;
    return (long) (heap / Math.max(1, factor));
  }
}
