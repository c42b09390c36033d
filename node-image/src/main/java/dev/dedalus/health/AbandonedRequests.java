package dev.dedalus.health;

import dev.dedalus.evaluate.Abandonment;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Counts and logs the requests that a node's steps have abandoned. Used by the node's thread. */
public final class AbandonedRequests {
  private final MeterRegistry registry;
  private final RateLimitedLog log;

  /** The program's requests bound the keys. */
  private final Map<String, SingleWriterCounter> counters = new HashMap<>();

  public AbandonedRequests(MeterRegistry registry, Consumer<String> log) {
    this.registry = registry;
    this.log = new RateLimitedLog(log, System::nanoTime);
  }

  /** Reports a request, unless it had only a part of the budget and so is tried again alone. */
  public void report(Abandonment one) {
    if (one.percent() >= 100) {
      Metric metric =
          one.cause() == Abandonment.Cause.BUSY
              ? Metric.REQUESTS_DEFERRED
              : Metric.REQUESTS_ABANDONED;
      String key = metric + " " + one.request();
      counters.computeIfAbsent(key, _ -> register(metric, one.request())).increment();
      log.log(key, "abandoned a request `" + one.request() + "`: " + one.detail());
    }
  }

  private SingleWriterCounter register(Metric metric, String request) {
    SingleWriterCounter counter = new SingleWriterCounter();
    metric.count(registry, counter, "request", request);
    return counter;
  }
}
