package dev.dedalus.courier;

/**
 * The number of transactions in a batch. It falls if a batch is slow, because requests wait behind
 * it in the log.
 */
final class BatchSize {
  private static final int FIRST = 32;

  private final int max;
  private final long targetMillis;
  private int size = FIRST;

  BatchSize(int max, long targetMillis) {
    this.max = max;
    this.targetMillis = targetMillis;
  }

  int get() {
    return size;
  }

  /** Records the duration of a batch. Only a full one shows that more would fit. */
  void took(long millis, int transactions) {
    if (millis > 2 * targetMillis) {
      size = Math.max(1, size / 2);
    } else if (millis <= targetMillis && transactions >= size) {
      size = Math.min(max, 2 * size);
    }
  }
}
