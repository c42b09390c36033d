package dev.dedalus.admin.watch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The most recent readings of one process. Rates are computed from the oldest of three readings.
 */
final class RateWindow {
  private static final int READINGS_MAX = 3;
  private static final String START = "process_start_time_seconds";

  /** Of its present life; none while it is silent. */
  private final Deque<HealthReading> readings = new ArrayDeque<>();

  private double startSeconds;
  private int silentLooks;

  /**
   * Adds what it has just said.
   *
   * @return whether it has started again since it was known
   */
  boolean add(HealthReading reading) {
    if (!reading.isAnswer()) {
      silentLooks++;
      readings.clear();
      return false;
    }
    silentLooks = 0;
    double start = reading.page().sum(START);
    boolean again = startSeconds > 0 && start > startSeconds;
    startSeconds = start;
    if (again) {
      readings.clear();
    }
    readings.addLast(reading);
    if (readings.size() > READINGS_MAX) {
      readings.removeFirst();
    }
    return again;
  }

  /** The last answer; empty if it did not answer when it was last asked. */
  Optional<HealthReading> last() {
    return Optional.ofNullable(readings.peekLast());
  }

  /** When it started, in seconds since 1970; 0 if that is not known. */
  double startSeconds() {
    return startSeconds;
  }

  /** How many times in a row it has not answered. */
  int silentLooks() {
    return silentLooks;
  }

  /** Whether the process has a metric, and has been read twice since its start. */
  boolean measures(String metric) {
    return readings.size() >= 2 && readings.getLast().page().has(metric);
  }

  /** How fast a number grows; 0 until it has been read twice. */
  double perSecond(String metric) {
    return readings.size() < 2
        ? 0
        : Math.max(0, last(metric) - readings.getFirst().page().sum(metric)) / seconds();
  }

  /** The same for each value of a label. */
  SortedMap<String, Double> perSecond(String metric, String label) {
    SortedMap<String, Double> rates = new TreeMap<>();
    if (readings.size() >= 2) {
      SortedMap<String, Double> before = readings.getFirst().page().sums(metric, label);
      readings
          .getLast()
          .page()
          .sums(metric, label)
          .forEach((value, now) ->
              rates.put(value, Math.max(0, now - before.getOrDefault(value, 0.0)) / seconds()));
    }
    return rates;
  }

  /** What it has said last of a number; 0 if it is silent. */
  double last(String metric) {
    return last().map(reading -> reading.page().sum(metric)).orElse(0.0);
  }

  /** Returns the newest values of a gauge, by label; empty if the process is silent. */
  Map<String, Double> last(String metric, String label) {
    return readings.isEmpty() ? Map.of() : readings.getLast().page().sums(metric, label);
  }

  /** Returns the oldest values of a gauge, by label; empty until it has been read twice. */
  Map<String, Double> oldest(String metric, String label) {
    return readings.size() < 2 ? Map.of() : readings.getFirst().page().sums(metric, label);
  }

  private double seconds() {
    long nanos = readings.getLast().nanos() - readings.getFirst().nanos();
    return (double) Math.max(1, nanos) / TimeUnit.SECONDS.toNanos(1);
  }
}
