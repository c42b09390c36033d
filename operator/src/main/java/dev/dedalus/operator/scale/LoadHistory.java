package dev.dedalus.operator.scale;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** A summary of each load of the last ten minutes under one plan. */
final class LoadHistory {
  static final Duration LENGTH = Duration.ofMinutes(10);

  private final List<Point> points = new ArrayList<>();

  /**
   * The summary of one load.
   *
   * @param demand see {@link RunningPlan#demand}
   */
  record Point(
      Instant time,
      double demand,
      double busyRouters,
      double perSecond,
      double fullness,
      boolean isCalm,
      boolean hasSaturatedNode) {}

  /** Adds a load. The history starts again after a period that no window has covered. */
  void add(ProtocolLoad load, RunningPlan plan) {
    Instant now = load.time();
    if (!points.isEmpty() && points.getLast().time().isBefore(now.minus(LoadWindow.LENGTH))) {
      points.clear();
    }
    points.add(
        new Point(
            now,
            plan.demand(load),
            load.busyRouters(),
            load.perSecond(),
            load.fullness(),
            load.isCalm(),
            load.saturatedNode().isPresent()));
    while (points.size() > 1 && !points.get(1).time().isAfter(now.minus(LENGTH))) {
      points.removeFirst();
    }
  }

  int size() {
    return points.size();
  }

  private boolean isFull() {
    return !points.isEmpty()
        && !points.getFirst().time().isAfter(points.getLast().time().minus(LENGTH));
  }

  /** Whether every load of a full history was calm. */
  boolean isCalm() {
    return isFull() && points.stream().allMatch(Point::isCalm);
  }

  /** Whether no load of a full history had a saturated node. */
  boolean isUnsaturated() {
    return isFull() && points.stream().noneMatch(Point::hasSaturatedNode);
  }

  /** Whether the fullest node holds more than at any earlier time of the history. */
  boolean isDataGrowing() {
    return points.size() > 1
        && points.subList(0, points.size() - 1).stream()
            .allMatch(point -> point.fullness() < points.getLast().fullness());
  }

  /**
   * Returns the peak without the oldest windows, which reach back beyond the history. After a drop
   * of the load, they would make the protocol shrink in two migrations instead of one.
   */
  double recentPeak(ToDoubleFunction<Point> measure) {
    Instant from = points.getLast().time().minus(LENGTH).plus(LoadWindow.LENGTH);
    return points.stream()
        .filter(point -> !point.time().isBefore(from))
        .mapToDouble(measure)
        .max()
        .orElseThrow();
  }

  double peak(ToDoubleFunction<Point> measure) {
    return points.stream().mapToDouble(measure).max().orElse(0);
  }
}
