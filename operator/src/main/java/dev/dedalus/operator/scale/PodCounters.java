package dev.dedalus.operator.scale;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.watch.HealthReading;
import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The few numbers that the operator retains from one pod's page of metrics.
 *
 * @param part the value of the pod's label; empty for a router
 * @param cores the pod's CPU allowance: its limit, but at most the one core that runs its rules
 * @param startSeconds identifies the process, whose counters start at 0
 * @param fullness the highest fraction of a storage quota in use; 0 without a quota
 */
record PodCounters(
    String part,
    double cores,
    double startSeconds,
    long nanos,
    double fullness,
    Map<Counter, Double> values) {

  /** The counters, each with the metrics whose sum it is. */
  enum Counter {
    CPU_SECONDS,
    COMPILE_SECONDS,
    WORK_SECONDS,
    STEPS,
    STEP_SECONDS,
    ARRIVALS,
    FSYNCS,
    WAL_SECONDS,
    SENT,
    REPLIED,
    LOST;

    private Stream<String> metrics() {
      return switch (this) {
        case CPU_SECONDS -> Stream.of("process_cpu_seconds_total");
        case COMPILE_SECONDS -> Stream.of("process_compile_seconds_total");
        case WORK_SECONDS -> Stream.of("dedalus_work_seconds_total");
        case STEPS -> Stream.of("dedalus_steps_total");
        case STEP_SECONDS -> Stream.of("dedalus_step_seconds_total");
        case ARRIVALS -> Stream.of("dedalus_messages_received_total");
        case FSYNCS -> Stream.of("dedalus_log_forces_total");
        case WAL_SECONDS -> Stream.of("dedalus_log_seconds_total");
        case SENT -> Stream.of("dedalus_router_requests_sent_total");
        case REPLIED -> Stream.of("dedalus_router_requests_replied_total");
        case LOST ->
            Stream.of(
                "dedalus_router_requests_refused_total", "dedalus_router_requests_timed_out_total");
      };
    }
  }

  static PodCounters of(Pod pod, HealthReading reading) {
    MetricsText page = reading.page();
    Map<Counter, Double> values = new EnumMap<>(Counter.class);
    for (Counter counter : Counter.values()) {
      values.put(counter, counter.metrics().mapToDouble(page::sum).sum());
    }
    return new PodCounters(
        pod.getMetadata().getLabels().getOrDefault(ObjectLabels.PART, ""),
        cores(pod),
        page.sum("process_start_time_seconds"),
        reading.nanos(),
        fullness(page),
        values);
  }

  private static double cores(Pod pod) {
    ResourceRequirements resources = pod.getSpec().getContainers().getFirst().getResources();
    Quantity limit =
        resources == null || resources.getLimits() == null
            ? null
            : resources.getLimits().get("cpu");
    double cores = limit == null ? 0 : limit.getNumericalAmount().doubleValue();
    // Kubernetes treats a limit of 0 as no limit.
    return cores > 0 ? Math.min(1, cores) : 1;
  }

  private static double fullness(MetricsText page) {
    Map<String, Double> limits = page.sums("dedalus_quota_limit_bytes", "resource");
    return page.sums("dedalus_quota_used_bytes", "resource").entrySet().stream()
        .mapToDouble(used -> used.getValue() / Math.max(1, limits.getOrDefault(used.getKey(), 0.0)))
        .max()
        .orElse(0);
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
