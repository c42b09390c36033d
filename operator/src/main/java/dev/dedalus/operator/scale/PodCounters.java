package dev.dedalus.operator.scale;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.watch.HealthReading;
import dev.dedalus.crds.resource.ProcessContainer;
import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The few numbers that the operator retains from one pod's page of metrics.
 *
 * @param part the value of the pod's label; empty for a router
 * @param cores the pod's CPU allowance: its limit, but at most the one core that runs its rules
 * @param startSeconds identifies the process, whose counters start at 0
 * @param fullness the highest fraction in use of a storage quota, or of the budget for stored
 *     answers; 0 without a quota
 */
record PodCounters(
    String part,
    double cores,
    double startSeconds,
    long nanos,
    double fullness,
    Map<Counter, Double> values) {

  /** The counters. */
  enum Counter {
    CPU_SECONDS,
    COMPILE_SECONDS,
    WORK_SECONDS,
    STEPS,
    STEP_SECONDS,
    ARRIVALS,
    FSYNCS,
    WAL_SECONDS,
    RECEIVED,
    SENT,
    REPLIED,
    LOST,
    OVER_QUOTA;

    private double read(MetricsText page) {
      return switch (this) {
        case CPU_SECONDS -> page.sum("process_cpu_seconds_total");
        case COMPILE_SECONDS -> page.sum("process_compile_seconds_total");
        case WORK_SECONDS -> page.sum("dedalus_work_seconds_total");
        case STEPS -> page.sum("dedalus_steps_total");
        case STEP_SECONDS -> page.sum("dedalus_step_seconds_total");
        case ARRIVALS -> page.sum("dedalus_messages_received_total");
        case FSYNCS -> page.sum("dedalus_log_forces_total");
        case WAL_SECONDS -> page.sum("dedalus_log_seconds_total");
        case RECEIVED -> page.sum("dedalus_client_requests_total");
        case SENT -> page.sum("dedalus_router_requests_sent_total");
        case REPLIED -> page.sum("dedalus_router_requests_replied_total");
        case LOST ->
            page.sum("dedalus_router_requests_refused_total")
                + page.sum("dedalus_router_requests_timed_out_total");
        case OVER_QUOTA ->
            page.sums("dedalus_router_request_errors_total", "kind").getOrDefault("quota", 0.0);
      };
    }
  }

  static PodCounters of(Pod pod, HealthReading reading) {
    MetricsText page = reading.page();
    Map<Counter, Double> values = new EnumMap<>(Counter.class);
    for (Counter counter : Counter.values()) {
      values.put(counter, counter.read(page));
    }
    return new PodCounters(
        pod.getMetadata().getLabels().getOrDefault(ObjectLabels.PART, ""),
        ProcessContainer.cores(pod),
        page.sum("process_start_time_seconds"),
        reading.nanos(),
        fullness(page),
        values);
  }

  private static double fullness(MetricsText page) {
    Map<String, Double> limits = page.sums("dedalus_quota_limit_bytes", "resource");
    double budget = page.sum("dedalus_answers_budget_bytes");
    double answers = budget > 0 ? page.sum("dedalus_answers_used_bytes") / budget : 0;
    return page.sums("dedalus_quota_used_bytes", "resource").entrySet().stream()
        .mapToDouble(used -> used.getValue() / Math.max(1, limits.getOrDefault(used.getKey(), 0.0)))
        .reduce(answers, Math::max);
  }

  boolean isRouter() {
    return part.isEmpty();
  }

  /** Whether these counters are a later reading of the same process. */
  boolean continues(PodCounters earlier) {
    return startSeconds == earlier.startSeconds && nanos > earlier.nanos;
  }

  /** Returns the increase of a counter per second since an earlier reading. */
  double rate(Counter counter, PodCounters earlier) {
    return (value(counter) - earlier.value(counter)) * 1e9 / (nanos - earlier.nanos);
  }

  private double value(Counter counter) {
    return Objects.requireNonNull(values.get(counter));
  }
}
