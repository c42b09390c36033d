package dev.dedalus.node;

/**
 * How many arrivals a step takes; more wait for the next. A step is to be short, however much waits
 * and however slow the machine is: timers are due in between, and who waits for a sign of life,
 * such as the others that a leader tells that it lives, gets it in time.
 */
final class StepSize {
  /** No step takes more, so that none grows without limit. */
  static final int MAX = 16_384;

  /** Steps of fewer cost more than they save. */
  static final int MIN = 64;

  /** So long a step may be. */
  static final long NANOS = 50_000_000;

  private int size = MAX;

  /** How many the next step takes at most. */
  int most() {
    return size;
  }

  /**
   * A step has taken so many arrivals, and so long. Only a full one shows that there is time for
   * more: after a lull, what has piled up elsewhere comes at once.
   */
  void took(int arrivals, long nanos) {
    if (nanos > NANOS) {
      size = (int) Math.max(MIN, Math.min(arrivals, size) * NANOS / nanos);
    } else if (arrivals >= size) {
      size = Math.min(MAX, 2 * size);
    }
  }
}
