package dev.dedalus.router.pacing;

/**
 * The latest periods in which a shard answered nothing. They measure what a failure has cost. Its
 * latency would not, because a cheap failure also waits for other requests.
 */
final class Stalls {
  /** The shortest silence that counts. */
  static final long MILLIS_MIN = 50;

  private static final int COUNT = 8;

  private final long[] starts = new long[COUNT];
  private final long[] ends = new long[COUNT];
  private int next;
  private long answeredMillis = Long.MIN_VALUE / 2;

  void answered(long nowMillis) {
    if (nowMillis - answeredMillis >= MILLIS_MIN) {
      starts[next] = answeredMillis;
      ends[next] = nowMillis;
      next = (next + 1) % COUNT;
    }
    answeredMillis = nowMillis;
  }

  /** Returns the length of the stalls since a time, and forgets them, so that each counts once. */
  long takeSince(long millis) {
    long total = 0;
    for (int i = 0; i < COUNT; i++) {
      long length = ends[i] - Math.max(starts[i], millis);
      if (length >= MILLIS_MIN) {
        total += length;
        ends[i] -= length;
      }
    }
    return total;
  }
}
