package dev.dedalus.function;

/** What an integer operation or a {@code sum} gives if its result does not fit into 64 bits. */
public enum ArithmeticMode {
  /** No value, like a division by 0. Components have this mode. */
  CHECKED,
  /**
   * The lowest 64 bits. Plans before 0.7.0 have this mode. So do services and queries, whose
   * generated rules detect an overflow and fail the request.
   */
  WRAPPING
}
