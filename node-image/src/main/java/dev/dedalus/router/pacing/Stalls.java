package dev.dedalus.router.pacing;

/**
 * The latest periods in which a shard answered nothing. They measure what a failure has cost. Its
 * latency would not, because a cheap failure also waits for other requests.
 */
final class Stalls {
  /** A silence counts if it exceeds the usual latency by this much. */
  private static final long MILLIS_MIN = 5;

  private static final long USUAL_MILLIS_MAX = 45;

  /** The usual latency is a moving average over about this many requests. */
  private static final int SAMPLES = 256;

  private static final int COUNT = 8;

  private final long[] starts = new long[COUNT];
  private final long[] ends = new long[COUNT];
  private int next;
  private long answeredMillis = Long.MIN_VALUE / 2;

  private double usualMillis = USUAL_MILLIS_MAX;

  /** Records the latency of a request that did not fail. */
  void served(long latencyMillis) {
    usualMillis += (Math.min(latencyMillis, USUAL_MILLIS_MAX) - usualMillis) / SAMPLES;
  }

  void answered(long nowMillis) {
    if (nowMillis - answeredMillis >= usualMillis + MILLIS_MIN) {
      starts[next] = answeredMillis;
      ends[next] = nowMillis;
      next = (next + 1) % COUNT;
    }
    answeredMillis = nowMillis;
  }

  /**
   * Returns the excess length of the stalls since a time, and forgets them, so that each counts
   * once.
   */
  long takeSince(long millis) {
    long total = 0;
    for (int i = 0; i < COUNT; i++) {
      long length = ends[i] - Math.max(starts[i], millis);
      if (length >= usualMillis + MILLIS_MIN) {
        total += length - (long) usualMillis;
        ends[i] -= length;
      }
    }
    return total;
  }
}
