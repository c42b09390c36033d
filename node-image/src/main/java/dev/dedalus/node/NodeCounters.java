package dev.dedalus.node;

import dev.dedalus.health.AbandonedRequests;
import dev.dedalus.health.Metric;
import dev.dedalus.health.ProcessMetrics;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.node.gate.GateMetrics;
import dev.dedalus.placement.Shard;
import dev.dedalus.wal.WalCounters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The metrics of a node. Only the node's thread updates them. */
final class NodeCounters {
  final SingleWriterCounter steps = new SingleWriterCounter();
  final SingleWriterCounter stepFailures = new SingleWriterCounter();
  final SingleWriterCounter overflows = new SingleWriterCounter();
  final SingleWriterCounter ticks = new SingleWriterCounter();
  final SingleWriterCounter rowsDerived = new SingleWriterCounter();
  final SingleWriterCounter stepNanos = new SingleWriterCounter();
  final SingleWriterCounter requestsTaken = new SingleWriterCounter();
  final SingleWriterCounter arrivalsWaiting = new SingleWriterCounter();
  final SingleWriterCounter messagesUnread = new SingleWriterCounter();
  final SingleWriterCounter blocked = new SingleWriterCounter();
  final SingleWriterCounter interpreted = new SingleWriterCounter();

  final AbandonedRequests abandoned;
  final GateMetrics gate;
  private final MeterRegistry registry;
  private final Map<String, SingleWriterCounter> rowsCarried = new TreeMap<>();
  private final Map<Shard, ShardCounters> shards = new HashMap<>();

  /** Creates metrics for steps that log nothing. */
  NodeCounters(MeterRegistry registry) {
    this(registry, _ -> {});
  }

  NodeCounters(MeterRegistry registry, Consumer<String> log) {
    this.abandoned = new AbandonedRequests(registry, log);
    this.registry = registry;
    Metric.STEPS.count(registry, steps);
    Metric.STEP_FAILURES.count(registry, stepFailures);
    Metric.OVERFLOWS.count(registry, overflows);
    Metric.TICKS.count(registry, ticks);
    Metric.ROWS_DERIVED.count(registry, rowsDerived);
    Metric.STEP_SECONDS.count(
        registry, () -> (double) stepNanos.get() / TimeUnit.SECONDS.toNanos(1));
    Metric.REQUESTS_TAKEN.count(registry, requestsTaken);
    Metric.ARRIVALS_WAITING.gauge(registry, arrivalsWaiting::get);
    this.gate = new GateMetrics(registry);
    Metric.MESSAGES_UNREAD.count(registry, messagesUnread);
    Metric.NODE_BLOCKED.gauge(registry, blocked::get);
    Metric.NODE_INTERPRETED.gauge(registry, interpreted::get);
  }

  /** Registers the metrics of a WAL. */
  void of(WalCounters log) {
    Metric.LOG_FORCES.count(registry, log.forces);
    Metric.LOG_BYTES.count(registry, log.bytes);
    Metric.LOG_SECONDS.count(
        registry, () -> (double) log.nanos.get() / TimeUnit.SECONDS.toNanos(1));
  }

  /** Returns the metrics of a hosted shard, which outlast its incarnations. */
  ShardCounters of(Shard shard) {
    return shards.computeIfAbsent(shard, _ -> new ShardCounters(registry, shard));
  }

  /** Publishes the number of rows that each relation retains across ticks. */
  void carried(Map<String, Long> rows) {
    rows.forEach(
        (relation, count) -> rowsCarried.computeIfAbsent(relation, this::register).set(count));
  }

  private SingleWriterCounter register(String relation) {
    SingleWriterCounter counter = new SingleWriterCounter();
    Metric.ROWS_CARRIED.gauge(registry, counter::get, "relation", relation);
    return counter;
  }

  /** Registers the metrics of the process, of its working threads and of its WAL. */
  void registerProcess(PrometheusMeterRegistry page, Thread steps, Optional<NodeWal> wal) {
    ProcessMetrics.register(page);
    ProcessMetrics.registerWork(
        page, Stream.concat(Stream.of(steps), wal.stream().map(NodeWal::thread)).toList());
    wal.ifPresent(own -> {
      of(own.counters());
      Metric.WAL_FSYNC_SECONDS.times(page, own.counters().latency);
    });
  }
}
