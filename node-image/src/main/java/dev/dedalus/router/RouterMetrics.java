package dev.dedalus.router;

import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Courier;
import dev.dedalus.health.Metric;
import dev.dedalus.health.ProcessMetrics;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.router.access.Rejection;
import dev.dedalus.router.memory.MemoryPools;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.RequestCounters;
import dev.dedalus.router.request.RequestTracker;
import dev.dedalus.router.service.ServiceSink;
import dev.dedalus.semantics.contract.Handler;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.stream.IntStream;

/** Registers a router's metrics, other than those of its peer channels. */
final class RouterMetrics {
  private static final List<RefusalReason> ERRORS =
      List.of(
          RefusalReason.QUOTA,
          RefusalReason.INVALID,
          RefusalReason.CONSTRAINT,
          RefusalReason.KEY_REUSED,
          RefusalReason.FAILED,
          RefusalReason.ANSWER_FREED,
          RefusalReason.REPLY_TOO_LARGE);

  private RouterMetrics() {}

  static void register(
      PrometheusMeterRegistry registry,
      RequestTracker tracker,
      ClientCounters clients,
      SingleWriterCounter passes) {
    ProcessMetrics.register(registry);
    Metric.ROUTER_PASSES.count(registry, passes);
    RequestCounters counters = tracker.counters();
    Metric.ROUTER_REQUESTS_SENT.count(registry, counters.sent);
    Metric.ROUTER_REQUESTS_REPEATED.count(registry, counters.repeated, "cause", "client");
    Metric.ROUTER_REQUESTS_REPEATED.count(registry, counters.resent, "cause", "silence");
    Metric.ROUTER_REQUESTS_REPLIED.count(registry, counters.replied);
    Metric.ROUTER_REQUEST_SECONDS.times(registry, counters.waits);
    Metric.ROUTER_REQUESTS_REFUSED.count(
        registry, () -> counters.refused.get() + clients.unparsed.get());
    for (RefusalReason reason : ERRORS) {
      Metric.ROUTER_REQUEST_ERRORS.count(registry, counters.errors(reason), "kind", reason.code());
    }
    Metric.ROUTER_REQUESTS_TIMED_OUT.count(registry, counters.timedOut);
    Metric.ROUTER_REPLIES_FURTHER.count(registry, counters.repliesFurther, "end", "delivered");
    Metric.ROUTER_REPLIES_FURTHER.count(registry, counters.repliesDropped, "end", "dropped");
    Metric.ROUTER_REQUESTS_UNANSWERED.gauge(registry, counters.unanswered::get);
    Metric.ROUTER_REQUESTS_WAITING.gauge(registry, counters.waiting::get);
    Metric.ROUTER_FAILURE_DELAYS.count(registry, counters.delayed);
    registerMemory(registry, tracker.memory());
    Metric.ROUTER_SESSIONS.gauge(registry, counters.sessions::get);
    Metric.CLIENT_REQUESTS.count(registry, clients.httpRequests, "kind", "http");
    Metric.CLIENT_REQUESTS.count(registry, clients.binaryRequests, "kind", "binary");
    Metric.CLIENT_MALFORMED.count(registry, clients.malformed);
    Metric.CLIENT_TOO_LARGE.count(registry, clients.tooLarge);
    Metric.CLIENT_CONNECTIONS_REFUSED.count(
        registry, clients.refusedConnections, "cause", "too many");
    Metric.CLIENT_CONNECTIONS_REFUSED.count(registry, clients.slow, "cause", "not reading");
    Metric.CLIENT_READS.count(registry, clients.reads);
    Metric.CLIENT_WRITES.count(registry, clients.writes);
    if (counters.shards.size() > 1) {
      registerShards(registry, counters);
    }
  }

  /** Every router reports every shard, whether or not it is its courier. */
  static void registerService(PrometheusMeterRegistry registry, ServiceSink service, int shards) {
    Metric.ROUTER_WAITERS.gauge(registry, service.waiters::get);
    if (service.courier().isEmpty()) {
      return;
    }
    Courier courier = service.courier().get();
    Metric.MESSAGES_DELIVERED.count(registry, service.delivered);
    for (Handler handler : courier.contract().handlers().values()) {
      String[] label = {"channel", handler.name()};
      Metric.MESSAGES_PARKED.gauge(registry, () -> courier.parked(handler), label);
      Metric.MESSAGES_STALLED.gauge(registry, () -> courier.isStalled(handler) ? 1 : 0, label);
    }
    for (int shard : IntStream.range(0, shards).toArray()) {
      String[] label = {"shard", String.valueOf(shard)};
      Metric.MESSAGES_PENDING.gauge(registry, () -> courier.status(shard).messages(), label);
      Metric.MESSAGE_AGE.gauge(
          registry, () -> courier.status(shard).messageAgeMillis() / 1e3, label);
      Metric.TIMER_DELAY.gauge(
          registry, () -> courier.status(shard).timerDelayMillis() / 1e3, label);
      Metric.DEAD_LETTERS.gauge(registry, () -> courier.status(shard).deadLetters(), label);
    }
  }

  /** Registers the metrics of TLS and of access rules, if the client port has them. */
  static void registerSecurity(
      PrometheusMeterRegistry registry, ClientPortSecurity security, ClientCounters clients) {
    if (security.status().isEmpty()) {
      return;
    }
    String[] port = {"port", "client"};
    Metric.TLS_RELOAD_FAILURES.count(registry, security::reloadFailures, port);
    Metric.CLIENT_CONNECTIONS_REFUSED.count(
        registry, clients.unauthenticated, "cause", "unauthenticated");
    if (security.hasTls()) {
      Metric.TLS_HANDSHAKE_FAILURES.count(registry, clients.handshakeFailures, port);
      Metric.TLS_CERTIFICATE_EXPIRY.gauge(
          registry,
          () ->
              security
                  .status()
                  .flatMap(TlsStatus.Clients::certificate)
                  .orElseThrow()
                  .notAfter()
                  .getEpochSecond(),
          port);
    }
    security
        .control()
        .ifPresent(control -> {
          Metric.CLIENT_TOKEN_VERIFICATIONS.count(registry, control.verifications());
          Metric.CLIENT_INSECURE_REQUESTS.count(registry, control.insecureRequests());
          for (Rejection.Cause cause : Rejection.Cause.values()) {
            Metric.CLIENT_ACCESS_DENIED.count(
                registry, control.rejections(cause), "cause", cause.label());
          }
        });
  }

  private static void registerMemory(PrometheusMeterRegistry registry, MemoryPools memory) {
    for (MemoryPools.Usage usage : memory.usage()) {
      Metric.ROUTER_MEMORY_USED.gauge(registry, usage.bytes()::get, "pool", usage.pool());
      Metric.ROUTER_MEMORY_LIMIT.gauge(registry, usage::bytesMax, "pool", usage.pool());
    }
    Metric.ROUTER_EVICTIONS.count(registry, memory.bodies().evictions(), "pool", "bodies");
    Metric.ROUTER_EVICTIONS.count(registry, memory.fragments().evictions(), "pool", "fragments");
    Metric.ROUTER_EVICTIONS.count(registry, memory.unread().evictions(), "pool", "unread");
  }

  private static void registerShards(PrometheusMeterRegistry registry, RequestCounters counters) {
    Metric.ROUTER_REPLIES_FOREIGN.count(registry, counters.repliesForeign);
    for (int index = 0; index < counters.shards.size(); index++) {
      RequestCounters.OfShard shard = counters.shards.get(index);
      String[] label = {"shard", Integer.toString(index)};
      Metric.ROUTER_SHARD_REQUESTS.count(registry, shard.requests, label);
      Metric.ROUTER_SHARD_REPLIES.count(registry, shard.replies, label);
      Metric.ROUTER_SHARD_UNANSWERED.gauge(registry, shard.unanswered::get, label);
    }
  }
}
