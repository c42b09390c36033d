package dev.dedalus.operator.scale;

import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest growth of a protocol's nodes. It stops further growth if that one did not
 * help, and prevents a return to the smaller plan under the load that saturated it.
 */
final class GrowthMemory {
  /** Growth has helped if the saturated rate has risen by this factor. */
  private static final double GAIN_MIN = 1.15;

  /** Growth has helped if the fullest node's use of its quota has fallen by this factor. */
  private static final double FULLNESS_LEFT_MAX = 0.85;

  /** Rates within this factor of each other count as the same load. */
  private static final double SAME_LOAD = 1.4;

  private @Nullable Growth last;
  private boolean isJudged;

  /** The saturated rate at which more nodes have not helped, or NaN. */
  private double futilePerSecond = Double.NaN;

  private boolean isFutileForData;

  private boolean wasFutile;

  /** The plan that was to grow, and its load. */
  private record Growth(String plan, boolean isForData, double perSecond, double fullness) {}

  /**
   * Creates a memory without a growth.
   *
   * @param wasFutile whether a previous operator process found growth futile under the current load
   */
  GrowthMemory(boolean wasFutile) {
    this.wasFutile = wasFutile;
  }

  void grew(RunningPlan plan, ProtocolLoad load) {
    last =
        new Growth(plan.name(), load.saturatedNode().isEmpty(), load.perSecond(), load.fullness());
    isJudged = false;
    futilePerSecond = Double.NaN;
  }

  /** Compares the load under the next plan with the load that caused the growth. */
  void observe(RunningPlan plan, ProtocolLoad load, LoadHistory history) {
    if (wasFutile) {
      wasFutile = false;
      futilePerSecond = load.saturatedNode().isPresent() ? load.perSecond() : Double.NaN;
    }
    if (load.fullness() < ScalingPolicy.FULL) {
      isFutileForData = false;
    }
    if (last == null || isJudged || last.plan().equals(plan.name())) {
      return;
    }
    if (last.isForData()) {
      isJudged = true;
      isFutileForData = load.fullness() > FULLNESS_LEFT_MAX * last.fullness();
    } else if (load.saturatedNode().isPresent()) {
      isJudged = true;
      if (load.perSecond() <= GAIN_MIN * last.perSecond()) {
        futilePerSecond = load.perSecond();
      }
    } else {
      isJudged = history.isUnsaturated();
    }
  }

  /** Whether more nodes have already failed to help under this load. */
  boolean isFutile(ProtocolLoad load) {
    return isSameLoad(load.perSecond(), futilePerSecond);
  }

  /** Whether more nodes have already failed to spread the data. */
  boolean isFutileForData() {
    return isFutileForData;
  }

  /** Whether about this rate has saturated the previous, smaller plan. */
  boolean hasSaturated(double perSecond) {
    return last != null && !last.isForData() && isSameLoad(perSecond, last.perSecond());
  }

  private static boolean isSameLoad(double one, double other) {
    return one <= SAME_LOAD * other && other <= SAME_LOAD * one;
  }
}
