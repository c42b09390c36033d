package dev.dedalus.health;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import java.util.function.DoubleSupplier;

/**
 * The metrics of nodes, and those that routers share with them. In Prometheus, dots are underscores
 * and counters end in {@code _total}.
 */
public enum Metric {
  /** Messages sent to a peer, by peer. */
  PEER_MESSAGES_SENT("dedalus.peer.messages.sent", "Messages sent to a peer"),
  /** Messages received from a peer, by peer. */
  PEER_MESSAGES_RECEIVED("dedalus.peer.messages.received", "Messages received from a peer"),
  /** Bytes of batches sent to a peer, by peer. */
  PEER_BYTES_SENT("dedalus.peer.bytes.sent", "Bytes of message batches sent to a peer"),
  /** Bytes of batches received from a peer, by peer. */
  PEER_BYTES_RECEIVED(
      "dedalus.peer.bytes.received", "Bytes of message batches received from a peer"),
  /** Bytes that a peer has not confirmed, by peer. */
  PEER_BYTES_UNCONFIRMED(
      "dedalus.peer.bytes.unconfirmed", "Bytes that a peer has not acknowledged yet"),
  /** Messages lost with a generation of a channel, by peer. */
  PEER_MESSAGES_LOST(
      "dedalus.peer.messages.lost",
      "Unacknowledged messages discarded when the channel to a peer was reset"),
  /** How often a peer was given up at the limit of unconfirmed bytes, by peer. */
  PEER_FAILURES(
      "dedalus.peer.failures", "Times that a peer exceeded the limit of unacknowledged bytes"),
  /** Messages sent, by relation. */
  MESSAGES_SENT("dedalus.messages.sent", "Messages sent, by relation"),
  /** Messages received, by relation. */
  MESSAGES_RECEIVED("dedalus.messages.received", "Messages received, by relation"),
  /** Messages too large for a frame, not sent. */
  MESSAGES_TOO_LARGE(
      "dedalus.messages.too.large",
      "Messages dropped because they exceeded the maximum frame size"),
  /** Reads from sockets of peers. */
  READS("dedalus.socket.reads", "Reads from peer sockets"),
  /** Writes to sockets of peers. */
  WRITES("dedalus.socket.writes", "Writes to peer sockets"),
  /** Frames that were malformed; their connections were closed. */
  FRAMES_REJECTED(
      "dedalus.frames.rejected", "Malformed frames, each of which closed its connection"),
  /** Connections refused: another plan, name or epoch, or too many. */
  CONNECTIONS_REFUSED(
      "dedalus.connections.refused",
      "Peer connections refused: wrong plan, name or epoch, or too many connections"),
  /** When the served certificate expires, by port. */
  TLS_CERTIFICATE_EXPIRY(
      "dedalus.tls.certificate.expiry.timestamp.seconds",
      "Unix time at which the certificate in use expires"),
  /** Changes of the TLS files that were rejected, by port. */
  TLS_RELOAD_FAILURES("dedalus.tls.reload.failures", "Changes of the TLS files that were rejected"),
  /** TLS handshakes that failed, by port. */
  TLS_HANDSHAKE_FAILURES("dedalus.tls.handshake.failures", "TLS handshakes that failed"),
  /** CPU time of the threads that do the work: those of the JVM, and of health, are left out. */
  WORK_SECONDS(
      "dedalus.work.seconds",
      "CPU time of the worker threads, excluding JIT compilation and garbage collection"),
  /** Steps of the node. */
  STEPS("dedalus.steps", "Steps that the node has executed"),
  /** Steps that failed, after which the node recovered from its WAL. */
  STEP_FAILURES("dedalus.step.failures", "Failed steps after which the node recovered its state"),
  /** Ticks of all steps. */
  TICKS("dedalus.ticks", "Ticks executed in all steps"),
  /** Rows derived in all steps. */
  ROWS_DERIVED("dedalus.rows.derived", "Rows derived in all steps"),
  /** Time spent in steps. */
  STEP_SECONDS("dedalus.step.seconds", "Time spent in steps"),
  /** Requests taken. */
  REQUESTS_TAKEN("dedalus.requests.taken", "Client requests that the node has processed"),
  /** Arrivals that wait for a step. */
  ARRIVALS_WAITING("dedalus.arrivals.waiting", "Messages and requests queued for the next step"),
  /** The number of shards that the node hosts. Like all shard metrics, absent without shards. */
  SHARDS_HOSTED("dedalus.shards.hosted", "Shards that the node hosts"),
  /** 1 while a shard does not keep the node from being ready, by shard. */
  SHARD_READY("dedalus.shard.ready", "1 once the shard is ready on this node"),
  /** Steps, by shard. */
  SHARD_STEPS("dedalus.shard.steps", "Steps that the shard has executed"),
  /** Failed steps, by shard. */
  SHARD_STEP_FAILURES("dedalus.shard.step.failures", "Failed steps of the shard"),
  /** Time spent in steps, by shard. */
  SHARD_STEP_SECONDS("dedalus.shard.step.seconds", "Time spent in the steps of the shard"),
  /** Requests taken, by shard. */
  SHARD_REQUESTS_TAKEN(
      "dedalus.shard.requests.taken", "Client requests that the shard has processed"),
  /** Arrivals that wait for a step, by shard. */
  SHARD_ARRIVALS_WAITING(
      "dedalus.shard.arrivals.waiting", "Messages and requests queued for the shard's next step"),
  /** Batches of an acknowledged gate that not every node behind it is known to have taken. */
  GATE_BATCHES_OUTSTANDING(
      "dedalus.gate.batches.outstanding",
      "Gate batches that not every downstream node has acknowledged yet"),
  /** Writes to the node's log that were forced to disk; each may be for many requests. */
  LOG_FORCES("dedalus.log.forces", "Fsyncs of the write-ahead log (WAL)"),
  /** Bytes written to the node's log. */
  LOG_BYTES("dedalus.log.bytes", "Bytes written to the write-ahead log (WAL)"),
  /** Time spent writing the node's log and forcing it to disk. */
  LOG_SECONDS("dedalus.log.seconds", "Time spent writing and fsyncing the write-ahead log (WAL)"),
  /** The time of each write of the WAL, including its fsync. */
  WAL_FSYNC_SECONDS("dedalus.wal.fsync.seconds", "Latency of a WAL write and its fsync"),
  /** Rows carried from step to step, by relation. */
  ROWS_CARRIED("dedalus.rows.carried", "Rows retained between steps, by relation"),
  /** Messages that nobody reads. */
  MESSAGES_UNREAD("dedalus.messages.unread", "Messages dropped because no node reads them"),
  /** 1 while a part of the same logical node is behind and no arrival is taken. */
  NODE_BLOCKED(
      "dedalus.node.blocked",
      "1 while the node pauses its input because another"
          + " part of its logical node lags (backpressure)"),
  /** 1 once the node counts among the living. */
  NODE_READY("dedalus.node.ready", "1 once the node is ready"),
  /** 1 while the node waits for a decision about its lost disk. */
  STORAGE_LOST("dedalus.storage.lost", "1 while the node waits for a decision about its lost disk"),
  /** 1 from a blank start after a lost disk until the node is ready. */
  STORAGE_RECOVERING(
      "dedalus.storage.recovering",
      "1 from a blank start after a lost disk until the node is ready"),
  /** 1 where rules are not compiled, and run slowly. */
  NODE_INTERPRETED(
      "dedalus.node.interpreted",
      "1 if the node interprets its rules, which is slower than compiled rules"),
  /** Bytes that count against a node's quota, by resource: memory or disk. */
  QUOTA_USED_BYTES("dedalus.quota.used.bytes", "Bytes that count against the storage quota"),
  /** The limit of those bytes, by resource. */
  QUOTA_LIMIT_BYTES("dedalus.quota.limit.bytes", "The limit of the storage quota"),
  /** 1 while the usage is above the limit, by resource. */
  QUOTA_EXCEEDED("dedalus.quota.exceeded", "1 while the storage quota is exceeded"),
  /** The size of the answers that a node stores for retries. */
  ANSWERS_USED_BYTES("dedalus.answers.used.bytes", "The size of the answers stored for retries"),
  /** The limit of that size. */
  ANSWERS_BUDGET_BYTES("dedalus.answers.budget.bytes", "The budget for stored answers"),
  /** Iterations of a router's event loop that received or sent a peer message. */
  ROUTER_PASSES("dedalus.router.passes", "Event loop iterations that handled peer messages"),
  /** Requests sent to nodes by a router; one to all instances counts once. */
  ROUTER_REQUESTS_SENT("dedalus.router.requests.sent", "Requests sent to nodes"),
  /** Requests that a router resent, by cause: a client's retry, or a retry at another instance. */
  ROUTER_REQUESTS_REPEATED("dedalus.router.requests.repeated", "Requests resent to nodes"),
  /** Requests answered by a reply. */
  ROUTER_REQUESTS_REPLIED("dedalus.router.requests.replied", "Requests answered by a reply"),
  /** Requests rejected because too many were in flight. */
  ROUTER_REQUESTS_REFUSED(
      "dedalus.router.requests.refused", "Requests rejected because of overload"),
  /** Requests answered by an error instead of a reply, by kind. */
  ROUTER_REQUEST_ERRORS("dedalus.router.request.errors", "Requests answered by an error"),
  /** Waits for a reply that timed out. */
  ROUTER_REQUESTS_TIMED_OUT("dedalus.router.requests.timed.out", "Requests that timed out"),
  /** Requests that are currently in flight. */
  ROUTER_REQUESTS_UNANSWERED("dedalus.router.requests.unanswered", "Requests in flight"),
  /** Replies that matched no in-flight request, by outcome: delivered or dropped. */
  ROUTER_REPLIES_FURTHER(
      "dedalus.router.replies.further", "Replies that matched no in-flight request"),
  /** The time from a request's arrival at its home router to its reply. */
  ROUTER_REQUEST_SECONDS("dedalus.router.request.seconds", "Request latency at the home router"),
  /** Sessions in use. */
  ROUTER_SESSIONS("dedalus.router.sessions", "Sessions in use"),
  /** Requests admitted for a shard, by shard. Only in a sharded plan, like the next three. */
  ROUTER_SHARD_REQUESTS("dedalus.router.shard.requests", "Requests admitted for a shard"),
  /** Requests that a shard answered, by shard. */
  ROUTER_SHARD_REPLIES("dedalus.router.shard.replies", "Requests that a shard answered"),
  /** Requests that are currently in flight, by shard. */
  ROUTER_SHARD_UNANSWERED("dedalus.router.shard.unanswered", "Requests in flight at a shard"),
  /** Replies that were dropped because they came from another shard than their request's. */
  ROUTER_REPLIES_FOREIGN("dedalus.router.replies.foreign", "Dropped replies of another shard"),
  /** Requests from clients, by kind: http or binary. */
  CLIENT_REQUESTS("dedalus.client.requests", "Requests from clients"),
  /** Client connections that were closed because of malformed input. */
  CLIENT_MALFORMED("dedalus.client.malformed", "Connections closed because of malformed input"),
  /** Client requests that exceeded the payload limit. */
  CLIENT_TOO_LARGE("dedalus.client.too.large", "Requests that exceeded the payload limit"),
  /** Client connections rejected or closed, by cause. */
  CLIENT_CONNECTIONS_REFUSED(
      "dedalus.client.connections.refused", "Client connections rejected or closed"),
  /** Failed authentications and authorizations, by cause. */
  CLIENT_ACCESS_DENIED("dedalus.client.access.denied", "Failed authentications and authorizations"),
  /** Tokens that were not in the cache. */
  CLIENT_TOKEN_VERIFICATIONS(
      "dedalus.client.token.verifications",
      "Tokens that were verified because they were not cached"),
  /** Reads from client sockets. */
  CLIENT_READS("dedalus.client.socket.reads", "Reads from client sockets"),
  /** Writes to client sockets. */
  CLIENT_WRITES("dedalus.client.socket.writes", "Writes to client sockets"),
  /** When the process started. */
  PROCESS_START_SECONDS(
      "process.start.time.seconds", "Start time of the process, in seconds since the Unix epoch"),
  /** CPU time of the process. */
  PROCESS_CPU_SECONDS("process.cpu.seconds", "User and system CPU time of the process"),
  /** Time that the JVM's compilers have spent. */
  PROCESS_COMPILE_SECONDS("process.compile.seconds", "Time spent compiling bytecode"),
  /** Bytes of all objects that the process has made. */
  PROCESS_ALLOCATED_BYTES(
      "process.allocated.bytes", "Bytes allocated on the heap since the process started"),
  /** Garbage collections. */
  PROCESS_COLLECTIONS("process.collections", "Garbage collections"),
  /** Resident memory of the process. */
  PROCESS_RESIDENT_BYTES("process.resident.memory.bytes", "Resident memory of the process");

  private final String id;
  private final String description;

  Metric(String id, String description) {
    this.id = id;
    this.description = description;
  }

  /** Its name without a suffix, words between dots. */
  String id() {
    return id;
  }

  /**
   * Registers a count.
   *
   * @param tags names and values in turn
   */
  public void count(MeterRegistry registry, SingleWriterCounter counter, String... tags) {
    count(registry, () -> counter.get(), tags);
  }

  /**
   * Registers a number that only grows.
   *
   * @param tags names and values in turn
   */
  public void count(MeterRegistry registry, DoubleSupplier number, String... tags) {
    // Micrometer holds the object weakly and the function strongly: the number must not vanish.
    FunctionCounter.builder(id, registry, ignored -> number.getAsDouble())
        .description(description)
        .tags(tags)
        .register(registry);
  }

  /** Registers times, which only Prometheus can read. */
  public void times(PrometheusMeterRegistry registry, SingleWriterHistogram times) {
    registry
        .getPrometheusRegistry()
        .register(() ->
            HistogramSnapshot.builder()
                .name(id.replace('.', '_'))
                .help(description)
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
  public void gauge(MeterRegistry registry, DoubleSupplier number, String... tags) {
    Gauge.builder(id, number, DoubleSupplier::getAsDouble)
        .description(description)
        .tags(tags)
        .strongReference(true)
        .register(registry);
  }
}
