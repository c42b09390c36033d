package dev.dedalus.health;

import static dev.dedalus.health.MetricScope.ALL;
import static dev.dedalus.health.MetricScope.NODE;
import static dev.dedalus.health.MetricScope.ROUTER;
import static dev.dedalus.health.MetricScope.SHARDED_NODE;
import static dev.dedalus.health.MetricScope.SHARDED_ROUTER;
import static dev.dedalus.health.MetricType.COUNTER;
import static dev.dedalus.health.MetricType.GAUGE;
import static dev.dedalus.health.MetricType.HISTOGRAM;

/** The metrics of nodes and routers. docs/reference/metrics.md is generated from this list. */
public enum Metric implements Registrable {
  PEER_MESSAGES_SENT(ALL, COUNTER, "dedalus.peer.messages.sent", "peer", "Messages sent to a peer"),
  PEER_MESSAGES_RECEIVED(
      ALL, COUNTER, "dedalus.peer.messages.received", "peer", "Messages received from a peer"),
  PEER_BYTES_SENT(
      ALL, COUNTER, "dedalus.peer.bytes.sent", "peer", "Bytes of message batches sent to a peer"),
  PEER_BYTES_RECEIVED(
      ALL,
      COUNTER,
      "dedalus.peer.bytes.received",
      "peer",
      "Bytes of message batches received from a peer"),
  PEER_BYTES_UNCONFIRMED(
      ALL,
      GAUGE,
      "dedalus.peer.bytes.unconfirmed",
      "peer",
      "Bytes that a peer has not acknowledged yet. Sustained high values mean that the peer"
          + " is falling behind"),
  PEER_MESSAGES_LOST(
      ALL,
      COUNTER,
      "dedalus.peer.messages.lost",
      "peer",
      "Unacknowledged messages discarded when the channel to a peer was reset, for example"
          + " after the peer restarted"),
  PEER_RELAYED(
      ALL,
      GAUGE,
      "dedalus.peer.relayed",
      "peer",
      "1 while another process relays the connection to a peer, because the direct link has failed"),
  PEER_FAILURES(
      ALL,
      COUNTER,
      "dedalus.peer.failures",
      "peer",
      "Times that a peer was treated as failed, and messages were dropped, because it"
          + " exceeded the limit of unacknowledged bytes"),
  MESSAGES_SENT(ALL, COUNTER, "dedalus.messages.sent", "relation", "Messages sent, by relation"),
  MESSAGES_RECEIVED(
      ALL, COUNTER, "dedalus.messages.received", "relation", "Messages received, by relation"),
  MESSAGES_TOO_LARGE(
      ALL,
      COUNTER,
      "dedalus.messages.too.large",
      "Messages dropped because they exceeded the maximum frame size"),
  READS(ALL, COUNTER, "dedalus.socket.reads", "Reads from peer sockets"),
  WRITES(ALL, COUNTER, "dedalus.socket.writes", "Writes to peer sockets"),
  FRAMES_REJECTED(
      ALL,
      COUNTER,
      "dedalus.frames.rejected",
      "Malformed frames, each of which closed its connection"),
  CONNECTIONS_REFUSED(
      ALL,
      COUNTER,
      "dedalus.connections.refused",
      "Peer connections refused: wrong secret, deployment, plan, name or epoch, or too many connections"),
  DEPLOYMENT_MISMATCHES(
      ALL,
      COUNTER,
      "dedalus.deployment.mismatches",
      "Peer connections from or to a process of another deployment, all of which are refused"),
  TLS_CERTIFICATE_EXPIRY(
      ALL,
      GAUGE,
      "dedalus.tls.certificate.expiry.timestamp.seconds",
      "port",
      "Unix time at which the certificate in use expires. The port is `peer` or `client`."
          + " Absent without TLS"),
  TLS_RELOAD_FAILURES(
      ALL,
      COUNTER,
      "dedalus.tls.reload.failures",
      "port",
      "Changes of the TLS files, or of a router's access file, that were rejected. The"
          + " previous files stay in force, and the log and `/tls` say why"),
  TLS_HANDSHAKE_FAILURES(
      ALL,
      COUNTER,
      "dedalus.tls.handshake.failures",
      "port",
      "TLS handshakes that failed. The log says why"),
  WORK_SECONDS(
      ALL,
      COUNTER,
      "dedalus.work.seconds",
      "CPU time of the worker threads, excluding JIT compilation and garbage collection"),
  STEPS(NODE, COUNTER, "dedalus.steps", "Steps that the node has executed"),
  REQUESTS_ABANDONED(
      NODE,
      COUNTER,
      "dedalus.requests.abandoned",
      "request",
      "Attempts of requests that exceeded their budget or a limit, or whose function threw an exception"),
  REQUESTS_DEFERRED(
      NODE,
      COUNTER,
      "dedalus.requests.deferred",
      "request",
      "Attempts of commands that the leader dropped because it had no room. The router resends them"),
  STEP_FAILURES(
      NODE,
      COUNTER,
      "dedalus.step.failures",
      "Failed steps after which the node recovered its state. A step fails if it exceeds a"
          + " limit or a function throws an exception"),
  OVERFLOWS(
      NODE,
      COUNTER,
      "dedalus.arithmetic.overflows",
      "Evaluations of an integer operation or a sum that overflowed in a component, and so had no"
          + " value. The node's log names the operation"),
  TICKS(NODE, COUNTER, "dedalus.ticks", "Ticks executed in all steps"),
  ROWS_DERIVED(NODE, COUNTER, "dedalus.rows.derived", "Rows derived in all steps"),
  STEP_SECONDS(NODE, COUNTER, "dedalus.step.seconds", "Time spent in steps"),
  REQUESTS_TAKEN(
      NODE, COUNTER, "dedalus.requests.taken", "Client requests that the node has processed"),
  ARRIVALS_WAITING(
      NODE,
      GAUGE,
      "dedalus.arrivals.waiting",
      "Messages and requests queued for the next step. Sustained high values mean that the"
          + " node is falling behind"),
  SHARDS_HOSTED(SHARDED_NODE, GAUGE, "dedalus.shards.hosted", "Shards that the node hosts"),
  SHARD_READY(
      SHARDED_NODE,
      GAUGE,
      "dedalus.shard.ready",
      "shard",
      "1 once the shard is ready on this node. The node can still wait for other shards or"
          + " for its disk"),
  SHARD_STEPS(
      SHARDED_NODE, COUNTER, "dedalus.shard.steps", "shard", "Steps that the shard has executed"),
  SHARD_STEP_FAILURES(
      SHARDED_NODE, COUNTER, "dedalus.shard.step.failures", "shard", "Failed steps of the shard"),
  SHARD_STEP_SECONDS(
      SHARDED_NODE,
      COUNTER,
      "dedalus.shard.step.seconds",
      "shard",
      "Time spent in the steps of the shard"),
  SHARD_REQUESTS_TAKEN(
      SHARDED_NODE,
      COUNTER,
      "dedalus.shard.requests.taken",
      "shard",
      "Client requests that the shard has processed"),
  SHARD_ARRIVALS_WAITING(
      SHARDED_NODE,
      GAUGE,
      "dedalus.shard.arrivals.waiting",
      "shard",
      "Messages and requests queued for the shard's next step"),
  GATE_BATCHES_OUTSTANDING(
      NODE,
      GAUGE,
      "dedalus.gate.batches.outstanding",
      "Gate batches that not every downstream node has acknowledged yet. Sustained high"
          + " values mean that one of them is falling behind"),
  GATE_WAITING_BYTES(
      NODE, GAUGE, "dedalus.gate.waiting.bytes", "Batches and messages that wait at the gate"),
  GATE_BARRIERS(
      NODE, COUNTER, "dedalus.gate.barriers", "Barriers that this partition has requested"),
  GATE_BARRIER_SECONDS(
      NODE, COUNTER, "dedalus.gate.barrier.seconds", "Time from barriers to their markers"),
  GATE_BATCHES_REPLAYED(
      NODE, COUNTER, "dedalus.gate.batches.replayed", "Logged batches replayed after a restart"),
  JOINT_STEPS(NODE, COUNTER, "dedalus.joint.steps", "Joint steps that a coordinator has committed"),
  JOINT_SECONDS(NODE, COUNTER, "dedalus.joint.seconds", "Time from joint steps to their commits"),
  JOINT_SILENT(NODE, GAUGE, "dedalus.joint.silent", "1 while a silent peer stops the node's steps"),
  LOG_FORCES(
      NODE,
      COUNTER,
      "dedalus.log.forces",
      "Fsyncs of the write-ahead log (WAL). One fsync can cover many requests (group commit)"),
  LOG_BYTES(NODE, COUNTER, "dedalus.log.bytes", "Bytes written to the write-ahead log (WAL)"),
  LOG_SECONDS(
      NODE,
      COUNTER,
      "dedalus.log.seconds",
      "Time spent writing and fsyncing the write-ahead log (WAL)"),
  WAL_FSYNC_SECONDS(
      NODE, HISTOGRAM, "dedalus.wal.fsync.seconds", "Latency of a WAL write and its fsync"),
  ROWS_CARRIED(
      NODE,
      GAUGE,
      "dedalus.rows.carried",
      "relation",
      "Rows retained between steps, by relation. A relation that only grows needs `forget` or"
          + " `until` in the program"),
  MESSAGES_UNREAD(
      NODE, COUNTER, "dedalus.messages.unread", "Messages dropped because no node reads them"),
  NODE_BLOCKED(
      NODE,
      GAUGE,
      "dedalus.node.blocked",
      "1 while the node pauses its input because another part of its logical node lags"
          + " (backpressure)"),
  NODE_READY(
      NODE,
      GAUGE,
      "dedalus.node.ready",
      "1 while the node is ready, and 0 while a restarted node is catching up"),
  NODE_STALLED(
      NODE,
      GAUGE,
      "dedalus.node.stalled",
      "1 while a step does not end, or a log entry can be neither applied nor skipped"),
  STORAGE_LOST(
      NODE,
      GAUGE,
      "dedalus.storage.lost",
      "1 while the node waits for a decision about its lost disk"),
  STORAGE_RECOVERING(
      NODE,
      GAUGE,
      "dedalus.storage.recovering",
      "1 from a blank start after a lost disk until the node is ready"),
  NODE_INTERPRETED(
      NODE,
      GAUGE,
      "dedalus.node.interpreted",
      "1 if the node interprets its rules, which is slower than compiled rules"),
  QUOTA_USED_BYTES(
      NODE,
      GAUGE,
      "dedalus.quota.used.bytes",
      "resource",
      "Bytes that count against the storage quota. The resource is `memory` or `disk`"),
  QUOTA_LIMIT_BYTES(
      NODE, GAUGE, "dedalus.quota.limit.bytes", "resource", "The limit of the storage quota"),
  QUOTA_EXCEEDED(
      NODE, GAUGE, "dedalus.quota.exceeded", "resource", "1 while the storage quota is exceeded"),
  ANSWERS_USED_BYTES(
      NODE,
      GAUGE,
      "dedalus.answers.used.bytes",
      "The size of the answers stored for retries, on nodes that have such a table"),
  ANSWERS_BUDGET_BYTES(
      NODE,
      GAUGE,
      "dedalus.answers.budget.bytes",
      "The budget for stored answers. Keyed reads are rejected from half of it"),
  ROUTER_PASSES(
      ROUTER, COUNTER, "dedalus.router.passes", "Event loop iterations that handled peer messages"),
  ROUTER_REQUESTS_SENT(
      ROUTER,
      COUNTER,
      "dedalus.router.requests.sent",
      "Requests sent to nodes. A request to all instances counts once"),
  ROUTER_REQUESTS_REPEATED(
      ROUTER,
      COUNTER,
      "dedalus.router.requests.repeated",
      "cause",
      "Requests resent to nodes. The cause is `client` for a client's retry, or `silence` if"
          + " the router retried a `to any` request"),
  ROUTER_REQUESTS_REPLIED(
      ROUTER, COUNTER, "dedalus.router.requests.replied", "Requests answered by a reply"),
  ROUTER_REQUESTS_REFUSED(
      ROUTER,
      COUNTER,
      "dedalus.router.requests.refused",
      "Requests rejected because of overload (HTTP 429)"),
  ROUTER_REQUEST_ERRORS(
      ROUTER,
      COUNTER,
      "dedalus.router.request.errors",
      "kind",
      "Requests answered by an error. The kind is `quota`, `invalid`, `constraint`,"
          + " `key-reused`, `failed`, `answer-freed` or `reply-too-large`"),
  ROUTER_REQUESTS_TIMED_OUT(
      ROUTER, COUNTER, "dedalus.router.requests.timed.out", "Requests that timed out (HTTP 504)"),
  ROUTER_REQUESTS_UNANSWERED(
      ROUTER, GAUGE, "dedalus.router.requests.unanswered", "Requests in flight"),
  ROUTER_REPLIES_FURTHER(
      ROUTER,
      COUNTER,
      "dedalus.router.replies.further",
      "end",
      "Replies that matched no in-flight request, such as duplicates. The label is"
          + " `delivered` or `dropped`"),
  ROUTER_REQUEST_SECONDS(
      ROUTER, HISTOGRAM, "dedalus.router.request.seconds", "Request latency at the home router"),
  ROUTER_REQUESTS_WAITING(
      ROUTER,
      GAUGE,
      "dedalus.router.requests.waiting",
      "Requests that wait in the router behind large, unanswered or failing requests"),
  ROUTER_FAILURE_DELAYS(
      ROUTER,
      COUNTER,
      "dedalus.router.failure.delays",
      "Requests and error responses delayed because of repeated failures"),
  ROUTER_MEMORY_USED(
      ROUTER,
      GAUGE,
      "dedalus.router.memory.used.bytes",
      "pool",
      "Memory in use in the pool `small`, `large`, `bodies`, `fragments`, `waiting` or `unread`"),
  ROUTER_MEMORY_LIMIT(
      ROUTER, GAUGE, "dedalus.router.memory.limit.bytes", "pool", "The size of a memory pool"),
  ROUTER_EVICTIONS(
      ROUTER,
      COUNTER,
      "dedalus.router.evictions",
      "pool",
      "Bodies and frames rejected, or connections closed, to free memory in a pool"),
  ROUTER_WAITERS(
      ROUTER, GAUGE, "dedalus.router.waiters", "", "Requests whose clients have asked to wait"),
  MESSAGES_DELIVERED(
      ROUTER,
      COUNTER,
      "dedalus.messages.delivered",
      "",
      "Messages between keys whose execution this router has seen"),
  MESSAGES_PENDING(
      ROUTER,
      GAUGE,
      "dedalus.messages.pending",
      "shard",
      "Messages in a shard's outbox, or parked in it"),
  MESSAGES_PARKED(
      ROUTER,
      GAUGE,
      "dedalus.messages.parked",
      "channel",
      "Messages of a channel, or due timers of a table, that wait for memory"),
  MESSAGES_STALLED(
      ROUTER,
      GAUGE,
      "dedalus.messages.stalled",
      "channel",
      "1 if a channel or a table of timers has made no progress for 30 s for lack of memory"),
  MESSAGE_AGE(
      ROUTER,
      GAUGE,
      "dedalus.messages.oldest.seconds",
      "shard",
      "Age of a shard's oldest pending message"),
  TIMER_DELAY(
      ROUTER,
      GAUGE,
      "dedalus.timers.overdue.seconds",
      "shard",
      "Time for which a shard's earliest timer has been due"),
  DEAD_LETTERS(
      ROUTER,
      GAUGE,
      "dedalus.dead.letters",
      "shard",
      "Messages and timers whose transactions have failed"),
  ROUTER_SESSIONS(ROUTER, GAUGE, "dedalus.router.sessions", "Sessions in use"),
  ROUTER_KEY_SAMPLES(
      ROUTER,
      COUNTER,
      "dedalus.router.key.samples",
      "range",
      "One in 16 requests, by the hash of its key in 64 ranges. Absent without `sharded by`"),
  ROUTER_SHARD_REQUESTS(
      SHARDED_ROUTER,
      COUNTER,
      "dedalus.router.shard.requests",
      "shard",
      "Requests admitted for a shard"),
  ROUTER_SHARD_REPLIES(
      SHARDED_ROUTER,
      COUNTER,
      "dedalus.router.shard.replies",
      "shard",
      "Requests that a shard answered with a reply or an error reply"),
  ROUTER_SHARD_UNANSWERED(
      SHARDED_ROUTER,
      GAUGE,
      "dedalus.router.shard.unanswered",
      "shard",
      "Requests in flight at a shard"),
  ROUTER_REPLIES_FOREIGN(
      SHARDED_ROUTER,
      COUNTER,
      "dedalus.router.replies.foreign",
      "Replies dropped because they came from another shard than their request's, which is"
          + " normal just after a split"),
  CLIENT_REQUESTS(
      ROUTER,
      COUNTER,
      "dedalus.client.requests",
      "kind",
      "Requests from clients. The kind is `http` or `binary`"),
  CLIENT_MALFORMED(
      ROUTER, COUNTER, "dedalus.client.malformed", "Connections closed because of malformed input"),
  CLIENT_TOO_LARGE(
      ROUTER, COUNTER, "dedalus.client.too.large", "Requests that exceeded the payload limit"),
  CLIENT_CONNECTIONS_REFUSED(
      ROUTER,
      COUNTER,
      "dedalus.client.connections.refused",
      "cause",
      "Client connections rejected or closed. The cause is `too many`, `not reading` or, with"
          + " TLS or access rules, `unauthenticated`"),
  CLIENT_ACCESS_DENIED(
      ROUTER,
      COUNTER,
      "dedalus.client.access.denied",
      "cause",
      "Failed authentications and authorizations. The cause is `no tls`, `no"
          + " credentials`, `invalid token`, `unknown key`, `wrong audience`, `invalid certificate`,"
          + " `expired` or `forbidden`"),
  CLIENT_INSECURE_REQUESTS(
      ROUTER,
      COUNTER,
      "dedalus.client.insecure.requests",
      "Requests without credentials or without TLS, which only `spec.access.anonymous` or"
          + " `spec.access.plaintext` has admitted"),
  CLIENT_TOKEN_VERIFICATIONS(
      ROUTER,
      COUNTER,
      "dedalus.client.token.verifications",
      "Tokens that a router with access rules verified because they were not cached"),
  CLIENT_READS(ROUTER, COUNTER, "dedalus.client.socket.reads", "Reads from client sockets"),
  CLIENT_WRITES(ROUTER, COUNTER, "dedalus.client.socket.writes", "Writes to client sockets"),
  PROCESS_START_SECONDS(
      ALL,
      GAUGE,
      "process.start.time.seconds",
      "Start time of the process, in seconds since the Unix epoch"),
  PROCESS_CPU_SECONDS(
      ALL, COUNTER, "process.cpu.seconds", "User and system CPU time of the process"),
  PROCESS_COMPILE_SECONDS(
      ALL,
      COUNTER,
      "process.compile.seconds",
      "Elapsed time of JIT compilation. It can exceed the CPU time of a throttled pod"),
  PROCESS_ALLOCATED_BYTES(
      ALL,
      COUNTER,
      "process.allocated.bytes",
      "Bytes allocated on the heap since the process started"),
  PROCESS_COLLECTIONS(ALL, COUNTER, "process.collections", "Garbage collections"),
  PROCESS_RESIDENT_BYTES(
      ALL, GAUGE, "process.resident.memory.bytes", "Resident memory of the process");

  final MetricScope scope;
  final MetricType type;

  /** The name of the metric's only label, or empty. */
  final String label;

  final String description;
  private final String id;

  Metric(MetricScope scope, MetricType type, String id, String description) {
    this(scope, type, id, "", description);
  }

  Metric(MetricScope scope, MetricType type, String id, String label, String description) {
    this.scope = scope;
    this.type = type;
    this.id = id;
    this.label = label;
    this.description = description;
  }

  @Override
  public String exportedName() {
    return id.replace('.', '_') + (type == COUNTER ? "_total" : "");
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public boolean isDeclaredAs(MetricType other, String otherLabel) {
    return type == other && label.equals(otherLabel);
  }
}
