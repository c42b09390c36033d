package dev.dedalus.router;

import dev.dedalus.admin.health.MessageStall;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.health.Metric;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;

/**
 * A router's answer to {@code GET /progress}. It repeats the stalled channels of the metrics,
 * because the operator polls this small page, and reads the metrics only on demand.
 */
final class RouterProgress {
  private RouterProgress() {}

  /** Returns the status. Any thread may call this. */
  static ProgressStatus of(MeterRegistry registry) {
    return ProgressStatus.RUNNING.withStalledChannels(
        registry.find(Metric.MESSAGES_STALLED.id()).gauges().stream()
            .filter(gauge -> gauge.value() > 0)
            .map(gauge -> Objects.requireNonNull(gauge.getId().getTag(MessageStall.LABEL)))
            .toList());
  }
}
