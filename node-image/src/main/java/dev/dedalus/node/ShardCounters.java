package dev.dedalus.node;

import dev.dedalus.health.Metric;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.placement.Shard;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.TimeUnit;

/** The metrics of one hosted shard. Only the node's thread updates them. */
final class ShardCounters {
  /** The name of the label that holds the shard's index. */
  static final String LABEL = "shard";

  final SingleWriterCounter steps = new SingleWriterCounter();
  final SingleWriterCounter stepFailures = new SingleWriterCounter();
  final SingleWriterCounter stepNanos = new SingleWriterCounter();
  final SingleWriterCounter requestsTaken = new SingleWriterCounter();
  final SingleWriterCounter arrivalsWaiting = new SingleWriterCounter();

  /** Creates the counters, and publishes them if the plan has several shards. */
  ShardCounters(MeterRegistry registry, Shard shard) {
    if (shard.count() > 1) {
      String[] label = {LABEL, String.valueOf(shard.index())};
      Metric.SHARD_STEPS.count(registry, steps, label);
      Metric.SHARD_STEP_FAILURES.count(registry, stepFailures, label);
      Metric.SHARD_STEP_SECONDS.count(
          registry, () -> (double) stepNanos.get() / TimeUnit.SECONDS.toNanos(1), label);
      Metric.SHARD_REQUESTS_TAKEN.count(registry, requestsTaken, label);
      Metric.SHARD_ARRIVALS_WAITING.gauge(registry, arrivalsWaiting::get, label);
    }
  }
}
