package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.health.BuildVersion;
import dev.dedalus.admin.health.MessageStall;
import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.health.Metric;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RouterProgressTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  @Test
  void theStatusAndTheMetricsNameTheSameChannels() {
    Metric.MESSAGES_STALLED.gauge(registry, () -> 0, "channel", "credit");
    assertEquals(ProgressStatus.RUNNING, RouterProgress.of(registry));

    Metric.MESSAGES_STALLED.gauge(registry, () -> 1, "channel", "tell");
    assertEquals(
        "{\"state\":\"running\",\"message\":\"\",\"stalledChannels\":[\"tell\"],\"version\":\"%s\"}"
            .formatted(BuildVersion.CURRENT),
        RouterProgress.of(registry).toJson());
    assertEquals(
        Map.of("credit", 0.0, "tell", 1.0),
        MetricsText.read(registry.scrape()).sums(MessageStall.METRIC, MessageStall.LABEL));
  }
}
