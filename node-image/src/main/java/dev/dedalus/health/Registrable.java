package dev.dedalus.health;

import static dev.dedalus.health.MetricType.COUNTER;
import static dev.dedalus.health.MetricType.GAUGE;
import static dev.dedalus.health.MetricType.HISTOGRAM;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import java.util.function.DoubleSupplier;

/** The ways in which a process exports a declared {@link Metric}. */
public interface Registrable {
  /** Returns the name that Micrometer uses. */
  String id();

  /** Returns the name that Prometheus sees. */
  String exportedName();

  String description();

  /** Whether the metric has this type and this label, which is empty for none. */
  boolean isDeclaredAs(MetricType type, String label);

  /** Rejects a registration that contradicts the declaration, and with it the manual. */
  private void requireDeclared(MetricType registered, String... tags) {
    if (!isDeclaredAs(registered, tags.length == 0 ? "" : tags[0])) {
      throw new IllegalArgumentException(id() + " is declared with another type or label");
    }
  }

  /**
   * Registers a count.
   *
   * @param tags names and values in turn
   */
  default void count(MeterRegistry registry, SingleWriterCounter counter, String... tags) {
    count(registry, () -> counter.get(), tags);
  }

  /**
   * Registers a number that only grows.
   *
   * @param tags names and values in turn
   */
  default void count(MeterRegistry registry, DoubleSupplier number, String... tags) {
    requireDeclared(COUNTER, tags);
    // Micrometer holds the object weakly and the function strongly: the number must not vanish.
    FunctionCounter.builder(id(), registry, ignored -> number.getAsDouble())
        .description(description())
        .tags(tags)
        .register(registry);
  }

  /** Registers times, which only Prometheus can read. */
  default void times(PrometheusMeterRegistry registry, SingleWriterHistogram times) {
    requireDeclared(HISTOGRAM);
    registry
        .getPrometheusRegistry()
        .register(() ->
            HistogramSnapshot.builder()
                .name(exportedName())
                .help(description())
                .dataPoint(
                    HistogramSnapshot.HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(times.buckets())
                        .sum(times.sumSeconds())
                        .build())
                .build());
  }

  /**
   * Registers a number that goes up and down.
   *
   * @param tags names and values in turn
   */
  default void gauge(MeterRegistry registry, DoubleSupplier number, String... tags) {
    requireDeclared(GAUGE, tags);
    Gauge.builder(id(), number, DoubleSupplier::getAsDouble)
        .description(description())
        .tags(tags)
        .strongReference(true)
        .register(registry);
  }
}
