package dev.dedalus.operator.scale;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.Ports;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Smooths the findings about one configuration of a protocol, so that its status rarely changes.
 */
final class GoalTracker {
  /** How long the status keeps an earlier finding without a new one, as after a restart. */
  private static final Duration UNMEASURED_MAX = Duration.ofMinutes(5);

  /** How long a problem is reported after it was last seen. */
  private static final Duration PROBLEM_HOLD = Duration.ofMinutes(5);

  private Instant measured;
  private boolean isStatusCurrent;
  private Optional<GoalReport> problem = Optional.empty();
  private Instant problemSeen = Instant.MIN;

  /**
   * Creates a tracker without a finding.
   *
   * @param isStatusCurrent whether the finding in the status is about this configuration
   */
  GoalTracker(Instant now, boolean isStatusCurrent) {
    this.isStatusCurrent = isStatusCurrent;
    measured = now;
  }

  /**
   * Returns what the status should say.
   *
   * @param isBlocked whether a ready pod did not answer the latest request for its metrics
   */
  GoalReport report(Optional<GoalReport> finding, boolean isBlocked, Instant now) {
    problem = problem.filter(_ -> now.isBefore(problemSeen.plus(PROBLEM_HOLD)));
    if (finding.isEmpty()) {
      boolean isRecent = now.isBefore(measured.plus(UNMEASURED_MAX));
      return isBlocked && !isRecent
          ? unavailable()
          : GoalReport.measuring(isRecent && isStatusCurrent);
    }
    measured = now;
    isStatusCurrent = true;
    GoalReport found = finding.get();
    boolean isProblem = !found.isMet() && found.reason() != Reason.LoadTooLow;
    if (found.isMissed() || (isProblem && problem.filter(GoalReport::isMissed).isEmpty())) {
      problem = finding;
      problemSeen = now;
    }
    return problem.orElse(found);
  }

  private static GoalReport unavailable() {
    return new GoalReport(
        Reason.MetricsUnavailable,
        "the operator cannot read the metrics of every pod; let it reach port " + Ports.HEALTH,
        "");
  }
}
