package dev.dedalus.operator.status;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.upgrade.UpgradeReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds the condition {@code UpToDate} to a status, and derives its events. */
final class UpgradeCondition {
  private static final Set<String> NORMAL =
      Set.of(Reason.Current.name(), Reason.UpgradeQueued.name(), Reason.Upgrading.name());

  private UpgradeCondition() {}

  /** Without a report, the last condition stays, because the order of upgrades depends on it. */
  static ProtocolStatus add(
      ProtocolStatus status, ProtocolStatus before, Optional<UpgradeReport> upgrade, Instant now) {
    Conditions added = new Conditions(before.conditions(), status.observedGeneration(), now);
    upgrade.ifPresentOrElse(
        report ->
            added.add(
                ConditionType.UpToDate,
                report.reason() == Reason.Current,
                report.reason(),
                report.message()),
        () -> before.condition(ConditionType.UpToDate).ifPresent(added::retain));
    List<Condition> all = new ArrayList<>(status.conditions());
    if (added.all().stream().anyMatch(one -> one.reason().equals(Reason.PodsTooOld.name()))
        && all.removeIf(one -> one.reason().equals(Reason.CallersAuthenticated.name()))) {
      added.unknown(
          ConditionType.Open, Reason.PodsTooOld, "the routers' image may ignore spec.access.rules");
    }
    all.addAll(added.all());
    return status.withUpgrade(
        upgrade.isPresent()
            ? upgrade.get().queuedGeneration().orElse(null)
            : before.queuedGeneration(),
        all);
  }

  /** Returns the event for a changed reason. A protocol that was never behind has none. */
  static Optional<ProtocolEvent> event(ProtocolStatus before, ProtocolStatus after) {
    String last =
        before
            .condition(ConditionType.UpToDate)
            .map(Condition::reason)
            .orElse(Reason.Current.name());
    return after
        .condition(ConditionType.UpToDate)
        .filter(now -> !now.reason().equals(last))
        // The condition Stalled has the event of this reason.
        .filter(now -> !now.reason().equals(Reason.PodsTooOld.name()))
        .map(now ->
            NORMAL.contains(now.reason())
                ? new ProtocolEvent(EventReason.UpgradeProgress, now.message())
                : new ProtocolEvent(true, now.reason(), now.message()));
  }
}
