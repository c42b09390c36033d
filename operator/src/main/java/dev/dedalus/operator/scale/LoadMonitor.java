package dev.dedalus.operator.scale;

import dev.dedalus.admin.watch.HealthReading;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.Ports;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.validate.ScalingTarget;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The measurements of one protocol. Those of a plan end with that plan. */
final class LoadMonitor {
  /** The number of failed samples in a row that cause a warning. They take five minutes. */
  static final int FAILED_SAMPLES_MAX = 20;

  /** No samples arrive while a protocol is paused, so the latest load can be obsolete. */
  private static final Duration LOAD_AGE_MAX = Duration.ofMinutes(1);

  private final GrowthMemory memory;
  private String planName;
  private LoadWindow window = new LoadWindow();
  private LoadHistory history = new LoadHistory();
  private Optional<ProtocolLoad> load = Optional.empty();
  private int failedSamples;
  private boolean isBlocked;
  private int routers;
  private long generation;
  private GoalTracker goal;

  LoadMonitor(GrowthMemory memory, RunningPlan plan, long generation, Instant now) {
    this.planName = plan.name();
    this.routers = plan.routers();
    this.generation = generation;
    this.goal = new GoalTracker(now, true);
    this.memory = memory;
  }

  /**
   * Adds a sample, and discards what no longer applies.
   *
   * @param specGeneration an edit discards the findings about the goal
   */
  void update(RunningPlan plan, long specGeneration, Optional<MetricsSample> sample, Instant now) {
    boolean isNewPlan = !plan.name().equals(planName);
    boolean hasOtherPods = isNewPlan || plan.routers() != routers;
    if (isNewPlan) {
      history = new LoadHistory();
    }
    if (hasOtherPods) {
      window = new LoadWindow();
      load = Optional.empty();
    }
    if (hasOtherPods || specGeneration != generation) {
      goal = new GoalTracker(now, false);
    }
    planName = plan.name();
    routers = plan.routers();
    generation = specGeneration;

    if (sample.isPresent() && window.add(sample.get())) {
      isBlocked = hasFailed(sample.get());
      failedSamples = isBlocked ? failedSamples + 1 : 0;
      load = window.load(plan.pods());
      load.ifPresent(latest -> {
        history.add(latest, plan);
        memory.observe(plan, latest, history);
      });
    }
    load = load.filter(latest -> !latest.time().isBefore(now.minus(LOAD_AGE_MAX)));
  }

  /** An unready pod may be silent for other causes than a blocked port. */
  private static boolean hasFailed(MetricsSample sample) {
    return sample.pods().stream()
        .filter(Readiness::isPodReady)
        .map(pod -> Optional.ofNullable(sample.readings().get(pod.getMetadata().getName())))
        .anyMatch(reading -> reading.filter(HealthReading::isAnswer).isEmpty());
  }

  Scaling decide(RunningPlan plan, ScalingTarget chosen, Optional<MigrationStatus> migration) {
    return load.map(
            latest -> new ScalingPolicy(plan, latest, history, memory).decide(chosen, migration))
        .orElseGet(() -> Scaling.keep(chosen));
  }

  /**
   * Compares the load with the goal.
   *
   * @param isGrowing whether the autoscaler has asked for a plan that does not run yet
   */
  GoalReport assess(RunningPlan plan, boolean isGrowing, Instant now) {
    Optional<GoalReport> finding =
        load.filter(_ -> plan.isOfSpec())
            .flatMap(latest ->
                new GoalAssessment(plan, latest, isGrowing, memory.isFutile(latest)).report());
    return goal.report(finding, isBlocked, now);
  }

  /** Returns a warning once after every {@link #FAILED_SAMPLES_MAX} failed samples in a row. */
  Optional<ProtocolEvent> takeWarning() {
    if (failedSamples < FAILED_SAMPLES_MAX) {
      return Optional.empty();
    }
    failedSamples = 0;
    return Optional.of(
        new ProtocolEvent(
            EventReason.LoadUnknown,
            ("the autoscaler cannot read the metrics of every pod, and may miss a change of the load;"
                    + " check that no service mesh or NetworkPolicy keeps the operator from port %d")
                .formatted(Ports.HEALTH)));
  }
}
