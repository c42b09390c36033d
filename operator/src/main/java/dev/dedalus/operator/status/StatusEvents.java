package dev.dedalus.operator.status;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.crds.status.MigrationStatus.Stage;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.fetch.PodProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Derives Kubernetes events from a change of status and from corrected drift. */
final class StatusEvents {
  private StatusEvents() {}

  /**
   * Returns the events in the order in which they happened.
   *
   * @param split how the current migration raises the number of shards
   */
  static List<ProtocolEvent> of(
      ProtocolStatus before, ProtocolStatus after, Applied applied, Optional<String> split) {
    List<ProtocolEvent> events = new ArrayList<>(ofMigration(before, after, split));
    if (after.activePlan() != null && !after.activePlan().equals(before.activePlan())) {
      String instead = before.activePlan() == null ? "" : " instead of " + before.activePlan();
      events.add(
          new ProtocolEvent(
              EventReason.PlanActive, "plan " + after.activePlan() + " is now active" + instead));
    }
    Integer shards = after.shards();
    if (shards != null && before.shards() != null && !shards.equals(before.shards())) {
      String message =
          "plan %s has %s shards instead of %s; a live migration never lowers that number"
              .formatted(after.activePlan(), shards, before.shards());
      events.add(new ProtocolEvent(EventReason.ShardsChanged, message));
    }
    if (after.lastDataLoss() != null && !after.lastDataLoss().equals(before.lastDataLoss())) {
      events.add(new ProtocolEvent(EventReason.DataDiscarded, after.lastDataLoss()));
    }
    if (after.proposedPlan() != null && !after.proposedPlan().equals(before.proposedPlan())) {
      events.add(
          new ProtocolEvent(
              EventReason.PlanProposed,
              "plan " + after.proposedPlan() + " is waiting for approval"));
    }
    UpgradeCondition.event(before, after).ifPresent(events::add);
    turned(before, after, ConditionType.Stalled)
        .ifPresent(one -> events.add(new ProtocolEvent(true, one.reason(), one.message())));
    turned(before, after, ConditionType.Degraded)
        .ifPresent(one -> events.add(new ProtocolEvent(true, one.reason(), one.message())));
    turned(before, after, ConditionType.ProgramDiagnostics)
        .ifPresent(one -> events.add(new ProtocolEvent(true, one.reason(), one.message())));
    TlsCondition.warning(before, after).ifPresent(events::add);
    ZoneCondition.warning(before, after).ifPresent(events::add);
    turned(before, after, ConditionType.Ready)
        .ifPresent(one -> events.add(new ProtocolEvent(EventReason.Ready, one.message())));
    for (String object : applied.corrected()) {
      events.add(
          new ProtocolEvent(
              EventReason.DriftCorrected,
              object + " was changed or deleted by another client and has been restored"));
    }
    return events;
  }

  /** Replaces the short cause in a warning about scheduling with the scheduler's full messages. */
  static ProtocolEvent withDetails(ProtocolEvent event, List<PodProblem> problems) {
    List<PodProblem> unscheduled = problems.stream().filter(PodProblem::noHost).toList();
    if (!event.reason().equals(Reason.NoCandidateHost.name()) || unscheduled.isEmpty()) {
      return event;
    }
    String details =
        unscheduled.stream().map(PodProblem::details).collect(Collectors.joining("; "));
    return new ProtocolEvent(true, event.reason(), details);
  }

  static boolean startsMigration(ProtocolStatus before, ProtocolStatus after) {
    MigrationStatus last = before.migration();
    MigrationStatus now = after.migration();
    return now != null && (last == null || !now.targetPlan().equals(last.targetPlan()));
  }

  private static List<ProtocolEvent> ofMigration(
      ProtocolStatus before, ProtocolStatus after, Optional<String> split) {
    List<ProtocolEvent> events = new ArrayList<>();
    MigrationStatus last = before.migration();
    MigrationStatus now = after.migration();
    if (last != null && (now == null || !now.targetPlan().equals(last.targetPlan()))) {
      if (!last.targetPlan().equals(after.activePlan())) {
        String message =
            "the migration to plan "
                + last.targetPlan()
                + " was rolled back because the spec changed; plan "
                + after.activePlan()
                + " stays active";
        events.add(new ProtocolEvent(false, EventReason.MigrationRolledBack, message));
      }
      last = null;
    }
    if (now == null) {
      return events;
    }
    String cause = String.valueOf(after.waitingFor());
    if (last == null) {
      String message =
          "migrating from plan "
              + after.activePlan()
              + " to "
              + now.targetPlan()
              + split.map(", which "::concat).orElse("");
      events.add(new ProtocolEvent(EventReason.MigrationStarted, message));
    } else if (last.hasStage(Stage.Cutover) && !now.hasStage(Stage.Cutover)) {
      events.add(
          new ProtocolEvent(
              true, EventReason.MigrationRolledBack, "the cutover was rolled back: " + cause));
    }
    if (now.blocked() && (last == null || !last.blocked())) {
      events.add(new ProtocolEvent(EventReason.MigrationBlocked, cause));
    }
    return events;
  }

  /** A condition that has become true, or whose reason has changed while it is true. */
  private static Optional<Condition> turned(
      ProtocolStatus before, ProtocolStatus after, ConditionType type) {
    Optional<Condition> now = after.trueCondition(type);
    Optional<String> reasonBefore = before.trueCondition(type).map(Condition::reason);
    return now.filter(one -> !Objects.equals(Optional.of(one.reason()), reasonBefore));
  }
}
