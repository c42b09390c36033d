package dev.dedalus.operator;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The meters of one protocol, labeled with its namespace and name. Not thread-safe. */
final class ProtocolMetrics {
  static final String PREFIX = "dedalus.operator.protocol.";

  final Timer seconds;
  final Counter failures;
  final Counter writes;

  private final MeterRegistry registry;
  private final Tags tags;
  private final Gauge running;
  private final Map<ProtocolGauge.Series, Gauge> gauges = new HashMap<>();

  /** Replaced as a whole, and read by the thread that serves a scrape. */
  private volatile Map<ProtocolGauge.Series, Number> values = Map.of();

  ProtocolMetrics(MeterRegistry registry, ResourceID protocol, Supplier<Number> runningSeconds) {
    this.registry = registry;
    tags = Tags.of("namespace", protocol.getNamespace().orElse(""), "protocol", protocol.getName());
    seconds =
        Timer.builder(PREFIX + "reconcile")
            .description("Duration of the protocol's reconciles")
            .tags(tags)
            .register(registry);
    failures =
        counter(
            "reconcile.failures",
            "Reconciles of the protocol that failed, for example because of an API error");
    writes = counter("objects.written", "Objects of the protocol created, changed or deleted");
    running =
        Gauge.builder(PREFIX + "reconcile.running.seconds", runningSeconds)
            .description("Age of the protocol's running reconcile, or 0")
            .tags(tags)
            .register(registry);
  }

  private Counter counter(String suffix, String description) {
    return Counter.builder(PREFIX + suffix).description(description).tags(tags).register(registry);
  }

  /** Sets the gauges, and removes the series that have no value any more. */
  void update(Map<ProtocolGauge.Series, Number> current) {
    values = Map.copyOf(current);
    current.keySet().forEach(series -> gauges.computeIfAbsent(series, this::register));
    gauges.forEach((series, gauge) -> {
      if (!current.containsKey(series)) {
        registry.remove(gauge);
      }
    });
    gauges.keySet().retainAll(current.keySet());
  }

  private Gauge register(ProtocolGauge.Series series) {
    return Gauge.builder(series.gauge().id(), () -> values.getOrDefault(series, 0))
        .description(series.gauge().description())
        .tags(tags.and(series.tags()))
        .register(registry);
  }

  /** Removes all meters from the registry. */
  void remove() {
    update(Map.of());
    List.<Meter>of(seconds, failures, writes, running).forEach(registry::remove);
  }
}
