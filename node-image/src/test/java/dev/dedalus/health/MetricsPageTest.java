package dev.dedalus.health;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The page of metrics matches {@link Metric}, up to the part that the operator's test of the same
 * name generates. {@code -Daccept=true} rewrites it.
 */
class MetricsPageTest {
  private static final Path PAGE = Path.of("../docs/reference/metrics.md");
  private static final String OPERATOR_HEADING = "\n## Operator\n";

  private static final String INTRODUCTION =
      """
      # Metrics

      <!-- Do not edit. The two classes named MetricsPageTest rewrite this page with -Daccept=true. -->

      *This page is generated from the definitions of the metrics in `node-image/` and `operator/`.*

      Every node and router serves Prometheus metrics at `/metrics` on its health port. On Kubernetes,
      this is the pod's port named `health` (9400). `dedalus run` prints the address of each local
      process. Counters start at 0 when a process starts. The [operator](#operator) has its own metrics.
      [Monitoring](../operate/monitoring.md) describes scraping, the alerts and the Grafana dashboard.

      ## Queries

      | Concern | Query | How to read it |
      | --- | --- | --- |
      | CPU bottleneck | `rate(process_cpu_seconds_total[1m])` | A node runs its rules on one core, so 1 is \
      its limit. See [saturation](../operate/scaling.md#saturation). |
      | Partition skew | `rate(dedalus_requests_taken_total[1m])` | The partitions of one part should have \
      similar rates. |
      | Hot shards | `sum by (shard) (rate(dedalus_shard_step_seconds_total[1m]))` | One high rate usually \
      means a hot key. |
      | Client latency | `histogram_quantile(0.99, sum by (le) (rate(dedalus_router_request_seconds_bucket[1m])))` \
      | The 99th percentile, as the routers see it. |
      | Restarts | `changes(process_start_time_seconds[1h])` | The number of restarts in the last hour. |
      | Capacity | `dedalus_quota_used_bytes / dedalus_quota_limit_bytes` | At 1, the \
      [storage quota](../operate/storage.md) rejects requests. Alert at 0.8. |
      | Certificate expiry | `dedalus_tls_certificate_expiry_timestamp_seconds - time()` | Peers close their \
      connections at 0, so alert well before. This metric works while the operator is down. |
      | fsync latency | `histogram_quantile(0.99, rate(dedalus_wal_fsync_seconds_bucket[5m]))` | The 99th \
      percentile for the write-ahead log (WAL). |
      | Disk saturation | `rate(dedalus_log_seconds_total[1m])` | Near 1, the node is always waiting for its disk. |
      """;

  @Test
  void theManualHasTheGeneratedReference() throws IOException {
    String page = Files.readString(PAGE);
    String generated =
        INTRODUCTION
            + Stream.of(MetricScope.values()).map(MetricsPageTest::section).collect(joining())
            + page.substring(page.indexOf(OPERATOR_HEADING));
    if (Boolean.getBoolean("accept")) {
      Files.writeString(PAGE, generated);
    }
    assertEquals(Files.readString(PAGE), generated);
  }

  @Test
  void aMetricIsRegisteredAsThePageDescribesIt() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    assertThrows(IllegalArgumentException.class, () -> Metric.STEPS.gauge(registry, () -> 0));
    assertThrows(IllegalArgumentException.class, () -> Metric.SHARD_READY.gauge(registry, () -> 0));
  }

  private static String section(MetricScope scope) {
    String heading =
        switch (scope) {
          case ALL -> "## Nodes and routers";
          case NODE -> "## Nodes\n\nThese metrics cover all shards that a node hosts.";
          case SHARDED_NODE -> "### Nodes of a sharded plan";
          case ROUTER -> "## Routers";
          case SHARDED_ROUTER -> "### Routers of a sharded plan";
        };
    return "\n"
        + heading
        + "\n\n| Name | Type | Label | Description |\n| --- | --- | --- | --- |\n"
        + Stream.of(Metric.values())
            .filter(metric -> metric.scope == scope)
            .map(MetricsPageTest::row)
            .collect(joining());
  }

  private static String row(Metric metric) {
    return "| `%s` | %s | %s | %s. |\n"
        .formatted(
            metric.exportedName(),
            metric.type.name().toLowerCase(Locale.ROOT),
            metric.label.isEmpty() ? "" : "`" + metric.label + "`",
            metric.description);
  }
}
