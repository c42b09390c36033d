package dev.dedalus.operator.scale;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Estimates the demand on one protocol in the planner's requests per second: the predicted
 * throughput of its plan times the utilization of its busiest pod.
 *
 * <p>The estimate rises at once and falls only after ten minutes of lower demand. No samples arrive
 * while pods start, so the ten minutes then start again.
 */
final class DemandEstimator {
  /** A fifth of the busiest pod stays free, and the rest is for what comes while pods start. */
  private static final double ROOM = 1.3;

  /** From one throughput that plans are made for to the next. */
  private static final double STEP = 1.25;

  /** Pods that can do no more do not say how much is wanted. */
  private static final double OVERLOADED = 1.5;

  private static final double BUSY = 0.9;

  /**
   * A plan for a fraction of the throughput has about that fraction of the partitions, or half as
   * many after rounding. Their data should then use at most 80% of the storage quota.
   */
  private static final double DATA_MARGIN = 2 / 0.8;

  /** How long less must be needed. */
  static final Duration QUIET = Duration.ofMinutes(10);

  /** From one look to the next, if none was in vain. */
  private static final Duration GAP = Duration.ofMinutes(1);

  /** Older ones than those of ten minutes go, and so does the oldest of more than these. */
  static final int POINTS_MAX = 120;

  private final Deque<Point> points = new ArrayDeque<>();

  /** The lowest throughput whose plan is expected to hold the stored data. */
  private double dataFloor;

  private record Point(Instant time, double perSecond) {}

  /**
   * Adds what was seen.
   *
   * @param predicted throughput of the plan that ran
   */
  void add(Instant now, double predicted, PodLoad load) {
    if (!points.isEmpty() && points.getLast().time().isBefore(now.minus(GAP))) {
      points.clear();
    }
    dataFloor = predicted * load.fullness() * DATA_MARGIN;
    boolean isFull = load.overloaded() || load.share() > BUSY;
    points.addLast(new Point(now, predicted * load.share() * (isFull ? OVERLOADED : 1)));
    while (points.size() > POINTS_MAX
        || points.getFirst().time().isBefore(now.minus(QUIET.multipliedBy(2)))) {
      points.removeFirst();
    }
  }

  /**
   * The throughput to plan for.
   *
   * @param planned that for which the plan is made that runs; 0: none, it has as few pods as it may
   */
  double next(double planned) {
    if (points.isEmpty()) {
      return planned;
    }
    Point last = points.getLast();
    double wanted = step(last.perSecond() * ROOM);
    if (wanted > planned) {
      return wanted;
    }
    Instant from = last.time().minus(QUIET);
    if (points.getFirst().time().isAfter(from)) {
      return planned;
    }
    double most =
        points.stream()
            .filter(point -> !point.time().isBefore(from))
            .mapToDouble(Point::perSecond)
            .max()
            .orElse(0);
    double enough = step(Math.max(most * ROOM, dataFloor));
    // Two steps: what wavers at the edge of one changes nothing.
    return enough * STEP < planned * 0.99 ? enough : planned;
  }

  /** The least throughput of those that plans are made for that is as large. */
  private static double step(double perSecond) {
    return perSecond < 1
        ? 1
        : Math.rint(Math.pow(STEP, Math.ceil(Math.log(perSecond) / Math.log(STEP))) * 1_000)
            / 1_000;
  }
}
