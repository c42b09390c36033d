package dev.dedalus.operator.scale;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.validate.ScalingTarget;
import dev.dedalus.operator.validate.Validated;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Measures and scales the {@value #KEPT_MAX} most recently reconciled protocols. Its decisions are
 * stored in statuses and plans. Its measurements are lost when the operator restarts.
 */
public final class Autoscaler {
  /** The time between two samples of an autoscaled protocol. */
  public static final Duration EVERY = Duration.ofSeconds(15);

  /** The time between two samples of a protocol with a throughput goal. */
  private static final Duration EVERY_FOR_GOAL = Duration.ofSeconds(30);

  static final int KEPT_MAX = 1_000;

  private final InstantSource clock;
  private final SequencedMap<String, LoadMonitor> monitors = new LinkedHashMap<>(16, 0.75f, true);

  /** Creates an autoscaler that knows no protocol yet. */
  public Autoscaler(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns the time between two samples of a protocol; empty if its spec needs none. */
  public static Optional<Duration> samplePeriod(ProtocolResource protocol) {
    JsonNode spec = protocol.getSpec();
    if (spec == null || spec.path("paused").asBoolean() || spec.path("hibernated").asBoolean()) {
      return Optional.empty();
    }
    return spec.path("goals").has("autoscale")
        ? Optional.of(EVERY)
        : Optional.of(EVERY_FOR_GOAL).filter(_ -> spec.path("goals").has("throughput"));
  }

  /**
   * Decides for one reconcile. A spec without {@code goals.autoscale} is only measured.
   *
   * @param sample present if the pods have been sampled since the last reconcile
   */
  public synchronized ScaledSpec decide(
      Validated validated, Fetched fetched, Optional<MetricsSample> sample) {
    if (!(validated instanceof Validated.Valid valid)
        || samplePeriod(fetched.protocol()).isEmpty()) {
      return ScaledSpec.of(validated, Optional.empty());
    }
    ProtocolStatus status = fetched.protocol().getStatus();
    ScalingTarget chosen = ScalingTarget.of(status);
    PlanResource active = fetched.activePlan().orElse(null);
    if (active == null) {
      return ScaledSpec.of(valid.withTarget(chosen), Optional.of(GoalReport.measuring(false)));
    }
    RunningPlan plan = new RunningPlan(active, valid);
    Instant now = clock.instant();
    long generation = fetched.protocol().getMetadata().getGeneration();
    LoadMonitor monitor = monitor(fetched.protocol(), plan, now);
    monitor.update(plan, generation, sample.map(all -> ofSets(all, fetched.setsOf(active))), now);
    if (!valid.isAutoscaled()) {
      return ScaledSpec.of(valid, Optional.of(monitor.assess(plan, false, now)));
    }

    Scaling scaling =
        plan.isOfSpec()
            ? monitor.decide(plan, chosen, Optional.ofNullable(status.migration()))
            : Scaling.keep(afterEdit(chosen, plan));
    boolean isGrowing = !scaling.target().equals(plan.target());
    return new ScaledSpec(
        valid.withTarget(scaling.target()),
        scaling.routers(),
        scaling.event().or(monitor::takeWarning),
        Optional.of(monitor.assess(plan, isGrowing, now)));
  }

  /** The UID is part of the key, so that a recreated protocol inherits nothing. */
  private LoadMonitor monitor(ProtocolResource protocol, RunningPlan plan, Instant now) {
    var metadata = protocol.getMetadata();
    String key = metadata.getNamespace() + "/" + metadata.getName() + "/" + metadata.getUid();
    boolean wasFutile =
        protocol
            .getStatus()
            .condition(ConditionType.GoalMet)
            .filter(goal -> goal.reason().equals(Reason.ScalingIneffective.name()))
            .isPresent();
    LoadMonitor monitor =
        monitors.computeIfAbsent(
            key,
            _ -> new LoadMonitor(new GrowthMemory(wasFutile), plan, metadata.getGeneration(), now));
    if (monitors.size() > KEPT_MAX) {
      monitors.pollFirstEntry();
    }
    return monitor;
  }

  synchronized int size() {
    return monitors.size();
  }

  /** Leaves out the pods of the other plan of a migration. */
  private static MetricsSample ofSets(MetricsSample sample, List<StatefulSet> sets) {
    return new MetricsSample(
        sample.time(),
        sample.pods().stream()
            .filter(pod -> sets.stream().anyMatch(pod::hasOwnerReferenceFor))
            .toList(),
        sample.readings());
  }

  /**
   * Drops the bounds of a target that could keep the planner from following an edited range, and
   * the factors that were measured for another program or workload.
   */
  private static ScalingTarget afterEdit(ScalingTarget chosen, RunningPlan plan) {
    if (plan.pods() < plan.range().minPods()) {
      return ScalingTarget.NONE;
    }
    CostFactors factors = plan.hasCurrentFactors() ? plan.target().factors() : CostFactors.NONE;
    return plan.pods() > plan.range().maxPods()
        ? new ScalingTarget(
            chosen.throughput(), chosen.shardsMax(), Math.min(1, chosen.routersMin()), 0, factors)
        : chosen.withFactors(factors);
  }
}
