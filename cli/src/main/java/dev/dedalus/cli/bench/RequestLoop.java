package dev.dedalus.cli.bench;

import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Link;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.RequestForm;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.workload.RequestSource;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Sends requests over all sessions, when its {@link LoadPattern} says so, and measures what comes
 * back. All but {@link #open} is used by the loop's thread.
 */
final class RequestLoop implements BenchSession.Listener {
  private final EventLoop loop;
  private final BenchOptions options;
  private final RequestMix mix;
  private final RunCounters counters;
  private final Map<BenchSession, LoadConnection> links = new HashMap<>();
  private final List<BenchSession> sessions = new ArrayList<>();
  private final SplittableRandom random;
  private final LatencyHistogram latency = new LatencyHistogram();
  private final ThroughputWindows windows = new ThroughputWindows();
  private final OfferedOutcomes offered = new OfferedOutcomes();
  private final LoadPattern pattern;
  private List<RequestKind> kinds = List.of();
  private final RequestSource source;
  private boolean sending;
  private boolean measuring;
  private boolean measured;
  private long measuredFrom;
  private long measuredTo;
  private String broken = "";

  RequestLoop(EventLoop loop, BenchOptions options, RequestMix mix, RunCounters counters) {
    this.loop = loop;
    this.options = options;
    this.mix = mix;
    this.counters = counters;
    this.random = new SplittableRandom(options.seed());
    this.source = mix.source(random.nextLong());
    this.pattern =
        options.ratePerSecond().isPresent()
            ? new OpenLoopPattern(loop, this, options, options.ratePerSecond().getAsInt())
            : new ClosedLoopPattern(loop, this, options, mix);
  }

  /** Opens all sessions. Not for the loop's thread. */
  void open(BenchTarget target) {
    for (int i = 0; i < options.connections(target.routers().size()); i++) {
      BenchSession session = new BenchSession(counters, options.check(), this);
      if (mix.isSharded() && options.ratePerSecond().isEmpty()) {
        // Replacing the rejected requests by new ones would shift load away from a hot shard.
        session.retainRejected();
      }
      var router = target.routers().get(i % target.routers().size());
      BenchConnection binary = new BenchConnection(loop, router, target.security(), session);
      requireAllowed(binary.open().join());
      Runnable adopt =
          () -> {
            if (kinds.isEmpty()) {
              prepare(binary.link());
            }
            links.put(session, connection(binary, session, router, target.security()));
          };
      loop.submit(adopt).syncUninterruptibly();
      sessions.add(session);
    }
  }

  /** Over HTTP, the binary connection only supplies the catalogue. */
  private LoadConnection connection(
      BenchConnection binary,
      BenchSession session,
      InetSocketAddress router,
      ClientSecurity security) {
    if (mix.transport() == ClientTransport.BINARY) {
      return binary;
    }
    HttpOutcomes outcomes =
        new HttpOutcomes(binary.link().catalogue(), binary.link().details(), session);
    binary.close();
    HttpPool pool = new HttpPool(loop, router, security, session::closed);
    return mix.transport() == ClientTransport.HTTP
        ? new HttpCalls(pool, outcomes)
        : new HttpBatches(loop, pool, outcomes, kinds.stream().noneMatch(RequestKind::isKeyed));
  }

  private void requireAllowed(Link link) {
    for (RequestMix.Kind kind : mix.kinds()) {
      if (link.catalogue().requestNumber(kind.request()) < 0) {
        throw new RequestException(
            RefusalReason.INVALID,
            "the running protocol has no request " + kind.request() + ", which is in the workload");
      }
      if (!columns(link.catalogue().request(kind.request()).fields())
          .equals(kind.shape().fields())) {
        throw new RequestException(
            RefusalReason.INVALID,
            "the running protocol declares "
                + kind.request()
                + " with other fields than the manifest's program");
      }
      if (link.forbiddenRequests().contains(kind.request())) {
        throw new RequestException(
            RefusalReason.FORBIDDEN,
            "no access rule allows this caller to send "
                + kind.request()
                + ", which is in the workload");
      }
    }
  }

  private void prepare(Link any) {
    List<RequestKind> found = new ArrayList<>();
    for (RequestMix.Kind kind : mix.kinds()) {
      RequestForm form = any.catalogue().request(kind.request());
      found.add(
          new RequestKind(
              form,
              any.catalogue().requestNumber(kind.request()),
              any.details().getOrDefault(form.name(), FieldDetails.NONE),
              mix.generator(source, kind),
              kind.keyed()));
    }
    kinds = List.copyOf(found);
  }

  private static List<Relation.Column> columns(List<Field> fields) {
    return fields.stream().map(field -> new Relation.Column(field.name(), field.type())).toList();
  }

  /** Sends the first requests. */
  void start() {
    sending = true;
    pattern.start();
  }

  /** The session of a request, if they take turns. */
  BenchSession session(long request) {
    return sessions.get((int) (request % sessions.size()));
  }

  /** From now on latency and throughput count. */
  void measure() {
    measuredFrom = System.nanoTime();
    measuring = true;
    measured = true;
  }

  /** Whether what was due then counts, in an open loop. */
  private boolean isMeasured(long dueNanos) {
    return measured && dueNanos - measuredFrom >= 0 && (measuring || dueNanos - measuredTo < 0);
  }

  /** From now on they do not. */
  void endMeasure() {
    measuredTo = System.nanoTime();
    measuring = false;
  }

  /** Sends nothing more. */
  void stop() {
    sending = false;
  }

  /** Whether requests are still sent. */
  boolean isSending() {
    return sending;
  }

  /** Requests that have neither a reply nor a refusal. */
  int openRequests() {
    return sessions.stream().mapToInt(BenchSession::openRequests).sum();
  }

  /** Requests that may still get a reply: those that a router has given up are among them. */
  int unanswered() {
    return sessions.stream().mapToInt(BenchSession::unanswered).sum();
  }

  /** Why a connection broke; empty if none has. */
  String broken() {
    return broken;
  }

  LatencyHistogram latency() {
    return latency;
  }

  ThroughputWindows windows() {
    return windows;
  }

  void close() {
    links.values().forEach(LoadConnection::close);
  }

  OfferedOutcomes offered() {
    return offered;
  }

  /** Sends the next request; returns whether that was possible. */
  boolean send(BenchSession session, long dueNanos) {
    RequestKind kind = kinds.get(mix.draw(random));
    return send(session, kind, kind.draw(), dueNanos);
  }

  private boolean send(BenchSession session, RequestKind kind, Row fields, long dueNanos) {
    LoadConnection link = links.get(session);
    if (!sending || link == null) {
      return false;
    }
    if (isMeasured(dueNanos)) {
      offered.sent();
    }
    link.send(kind, session.begin(kind.form(), fields, dueNanos), fields);
    return true;
  }

  private RequestKind kind(RequestForm form) {
    return kinds.stream().filter(kind -> kind.form().equals(form)).findFirst().orElseThrow();
  }

  /** Sends a rejected request again if the session has retained one, or else the next request. */
  boolean resend(BenchSession session, long dueNanos) {
    return session
        .takeRejected()
        .map(old -> send(session, kind(old.form()), old.fields(), old.dueNanos()))
        .orElseGet(() -> send(session, dueNanos));
  }

  /** Counts a request that is not sent. */
  void leaveOut(long dueNanos) {
    if (isMeasured(dueNanos)) {
      offered.notSent();
    }
  }

  @Override
  public void replied(BenchSession session, BenchSession.Sent sent, ReplyForm reply, Row row) {
    if (source.needsReplies()) {
      source.replied(
          sent.form().name(),
          columns(sent.form().fields()),
          sent.fields(),
          columns(reply.columns()),
          row);
    }
    long dueNanos = sent.dueNanos();
    long now = System.nanoTime();
    boolean counts = isMeasured(dueNanos);
    if (counts) {
      offered.answered();
    }
    if (options.ratePerSecond().isPresent() ? counts : measuring) {
      latency.add(now - dueNanos);
    }
    if (measuring) {
      windows.add(now - measuredFrom);
    }
    pattern.ended(session, false);
  }

  @Override
  public void refused(BenchSession session, RefusalReason reason, long dueNanos) {
    if (reason != RefusalReason.TIME_OUT && isMeasured(dueNanos)) {
      offered.refused();
    }
    pattern.ended(session, reason == RefusalReason.BUSY || reason == RefusalReason.QUOTA);
  }

  @Override
  public void closed(BenchSession session, String why) {
    links.remove(session);
    broken = "a connection broke: " + why;
    if (links.isEmpty()) {
      sending = false;
    }
  }
}
