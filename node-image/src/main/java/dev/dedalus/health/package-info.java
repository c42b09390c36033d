/**
 * The health port of a node or router: liveness, readiness and Prometheus metrics.
 *
 * <p>{@link HealthServer} serves {@code /healthz}, {@code /readyz} and {@code /metrics}, and {@link
 * Metric} defines the metrics. See docs/internals/processes.md and docs/reference/metrics.md.
 */
@NullMarked
package dev.dedalus.health;

import org.jspecify.annotations.NullMarked;
