package dev.dedalus.operator.scale;

import dev.dedalus.crds.status.Reason;

/**
 * The content of the condition {@code GoalMet}.
 *
 * @param summary the bottleneck and the remedy, without any number that varies with the load
 * @param figures measurements, which the status retains while the summary stays the same
 * @param isTentative whether an earlier finding about the same spec and plan takes precedence
 */
public record GoalReport(Reason reason, String summary, String figures, boolean isTentative) {
  GoalReport(Reason reason, String summary, String figures) {
    this(reason, summary, figures, false);
  }

  /** Returns the report that there is no finding. */
  public static GoalReport measuring(boolean isTentative) {
    return new GoalReport(
        Reason.Measuring,
        "the operator needs two minutes of metrics from pods that have finished JIT compilation",
        "",
        isTentative);
  }

  /** Whether the condition is true. */
  public boolean isMet() {
    return reason == Reason.CapacitySufficient || reason == Reason.KeepingUp;
  }

  /** Whether the condition is false. If it is neither true nor false, it is unknown. */
  public boolean isMissed() {
    return reason == Reason.NodesSaturated
        || reason == Reason.RoutersSaturated
        || reason == Reason.HotKey
        || reason == Reason.StorageFull
        || reason == Reason.ScalingIneffective;
  }

  /** Returns the condition's message. */
  public String message() {
    return figures.isEmpty() ? summary : summary + " (" + figures + ")";
  }

  /** Whether a message is this report's, apart from the figures. */
  public boolean matches(String message) {
    return message.equals(summary) || message.startsWith(summary + " (");
  }
}
