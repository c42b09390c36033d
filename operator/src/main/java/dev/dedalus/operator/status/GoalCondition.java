package dev.dedalus.operator.status;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.scale.GoalReport;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the condition {@code GoalMet} to a status. New figures alone never change it. */
public final class GoalCondition {
  private GoalCondition() {}

  /** Adds nothing without a report. */
  public static ProtocolStatus add(
      ProtocolStatus status, ProtocolStatus before, Optional<GoalReport> goal, Instant now) {
    if (goal.isEmpty()) {
      return status;
    }
    GoalReport report = goal.get();
    Conditions added = new Conditions(before.conditions(), status.observedGeneration(), now);
    Optional<Condition> last =
        before
            .condition(ConditionType.GoalMet)
            .filter(one -> one.observedGeneration() == status.observedGeneration())
            .filter(one -> stillHolds(one, report));
    if (last.isPresent()) {
      added.retain(last.get());
    } else if (report.isMet() || report.isMissed()) {
      added.add(ConditionType.GoalMet, report.isMet(), report.reason(), report.message());
    } else {
      added.unknown(ConditionType.GoalMet, report.reason(), report.message());
    }
    return status.withConditions(
        Stream.concat(status.conditions().stream(), added.all().stream()).toList());
  }

  /** A capacity that was confirmed does not end with the load that confirmed it. */
  private static boolean stillHolds(Condition last, GoalReport report) {
    return report.isTentative()
        || (report.reason() == Reason.LoadTooLow && last.isTrue())
        || (last.reason().equals(report.reason().name()) && report.matches(last.message()));
  }
}
