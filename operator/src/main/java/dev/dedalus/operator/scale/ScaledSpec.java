package dev.dedalus.operator.scale;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.Ports;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.validate.Validated;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Locale;
import java.util.Optional;

/**
 * A validated spec with the throughput that the autoscaler chose. The last choice is kept in the
 * status, so a restarted operator continues from it.
 *
 * @param event reports a new choice, or that the load is unknown
 */
public record ScaledSpec(Validated validated, Optional<ProtocolEvent> event) {
  /** Asks the autoscaler; a spec without {@code goals.autoscale} is returned unchanged. */
  public static ScaledSpec of(
      Validated validated, Fetched fetched, Autoscaler autoscaler, Optional<MetricsSample> sample) {
    if (!validated.isAutoscaled() || !(validated instanceof Validated.Valid valid)) {
      return new ScaledSpec(validated, Optional.empty());
    }
    ProtocolStatus status = fetched.protocol().getStatus();
    double planned = planned(status);
    Optional<PlanResource> running =
        Optional.ofNullable(status.activePlan())
            .filter(plan -> status.trueCondition(ConditionType.Reconciling).isEmpty())
            .flatMap(fetched::plan);
    if (running.isEmpty()) {
      return new ScaledSpec(valid.withThroughput(planned), Optional.empty());
    }
    double predicted = running.get().getSpec().current().predicted().throughputPerSecond();
    Autoscaler.Decision decision =
        autoscaler.decide(ResourceID.fromResource(fetched.protocol()), sample, predicted, planned);
    return new ScaledSpec(valid.withThroughput(decision.throughput()), event(decision, planned));
  }

  private static double planned(ProtocolStatus status) {
    ProtocolStatus.Effective effective = status.effective();
    Double throughput = effective == null ? null : effective.throughput();
    return throughput == null ? 0 : throughput;
  }

  static Optional<ProtocolEvent> event(Autoscaler.Decision decision, double planned) {
    if (decision.throughput() != planned) {
      return Optional.of(newTarget(decision, planned));
    }
    return decision.lacksSamples() ? Optional.of(loadUnknown()) : Optional.empty();
  }

  private static ProtocolEvent loadUnknown() {
    return new ProtocolEvent(
        EventReason.LoadUnknown,
        ("the autoscaler cannot read the metrics of every pod, and makes no decisions; check that no"
                + " service mesh or NetworkPolicy keeps the operator from port %d")
            .formatted(Ports.HEALTH));
  }

  private static ProtocolEvent newTarget(Autoscaler.Decision decision, double planned) {
    return new ProtocolEvent(
        decision.throughput() > planned ? EventReason.LoadRose : EventReason.LoadFell,
        String.format(
            Locale.ROOT,
            "%s, so the planner's target changes from %,.0f to %,.0f (predicted requests/s, not measured)",
            decision.why(),
            planned,
            decision.throughput()));
  }
}
