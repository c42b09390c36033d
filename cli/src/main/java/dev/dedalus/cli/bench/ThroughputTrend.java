package dev.dedalus.cli.bench;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** Tells when the throughput of a warm-up has stopped rising. */
final class ThroughputTrend {
  /** The number of windows in each of the two periods that are compared. */
  private static final int WINDOWS = 4;

  private static final double LEVEL = 1.03;

  private final Deque<Double> rates = new ArrayDeque<>();

  /** Adds the replies per second of the latest window. */
  void add(double perSecond) {
    rates.addLast(perSecond);
    if (rates.size() > 2 * WINDOWS) {
      rates.removeFirst();
    }
  }

  /** Whether the median of the latest windows is hardly above that of the windows before. */
  boolean isLevel() {
    double[] all = rates.stream().mapToDouble(rate -> rate).toArray();
    return all.length == 2 * WINDOWS
        && Medians.of(Arrays.copyOfRange(all, WINDOWS, all.length))
            <= LEVEL * Medians.of(Arrays.copyOf(all, WINDOWS));
  }
}
