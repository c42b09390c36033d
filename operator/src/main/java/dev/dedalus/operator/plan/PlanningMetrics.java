package dev.dedalus.operator.plan;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;

/** The metrics of planning; docs/reference/metrics.md lists them. */
public final class PlanningMetrics {
  private final Timer seconds;
  private final Counter applied;
  private final Counter refused;
  private final Counter failed;

  /** Registers them. */
  public PlanningMetrics(MeterRegistry registry) {
    seconds =
        Timer.builder("dedalus.operator.plan")
            .description("Duration of planning")
            .register(registry);
    applied =
        Counter.builder("dedalus.operator.rewrites.applied")
            .description("Rewrite steps in the plans that were produced")
            .register(registry);
    refused =
        Counter.builder("dedalus.operator.rewrites.refused.helpful")
            .description("Rewrites that would have improved a plan but were refused")
            .register(registry);
    failed =
        Counter.builder("dedalus.operator.plans.failed")
            .description("Planner runs that produced no plan")
            .register(registry);
  }

  void planned(long nanos, PlanOutcome outcome) {
    seconds.record(nanos, TimeUnit.NANOSECONDS);
    if (outcome instanceof PlanOutcome.Made(PlanContent content, var _)) {
      applied.increment(content.steps().size());
      refused.increment(content.wouldHelp().size());
    } else {
      failed.increment();
    }
  }
}
