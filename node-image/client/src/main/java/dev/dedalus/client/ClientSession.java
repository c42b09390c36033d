package dev.dedalus.client;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a {@link DedalusClient}, and the connections that carry them. When a router
 * retires the current connection, the session is resumed on a new one, and the old one closes after
 * its last reply. A request is sent again only if a router has rejected it as not sent, or by the
 * {@link Retries}. Used by the loop's thread, unless stated otherwise.
 */
final class ClientSession {
  /** How long a request waits for a new connection, and how long the client tries without one. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final long PAUSE_MILLIS = 100;
  private static final long ATTEMPT_MILLIS_MAX = 3_000;

  private static final long WATCH_MILLIS = 1_000;
  private static final long SWEEP_MILLIS = 100;

  /** What a router said when it opened the session. */
  record Description(
      ClientValue session,
      Catalogue catalogue,
      ClientCodecs codecs,
      List<String> forbidden,
      Map<String, FieldDetails> details) {
    FieldDetails details(String message) {
      return details.getOrDefault(message, FieldDetails.NONE);
    }
  }

  private final EventLoop loop;
  private final RouterAddress address;
  private final ClientSecurity security;
  private final ClientOptions options;
  private final Retries retries;
  private final Deadlines deadlines;
  private final Completions completions;
  private final OpenRequests open = new OpenRequests();

  /** The requests that wait for the next connection, by id. */
  private final SortedMap<Long, ClientRequest> unsent = new TreeMap<>();

  private final Set<Connection> connections = new LinkedHashSet<>();
  private Connection current = new Connection();
  private volatile @Nullable Description description;
  private long lastId;
  private boolean isSweeping;
  private long nextAttemptNanos = System.nanoTime();
  private String lastFailure = "";
  private String closedWhy = "";

  ClientSession(
      EventLoop loop,
      SocketAddress router,
      ClientSecurity security,
      ClientOptions options,
      Retries retries,
      Duration patience,
      Completions completions) {
    this.loop = loop;
    this.address = new RouterAddress(router);
    this.security = security;
    this.options = options;
    this.retries = retries;
    this.deadlines = new Deadlines(retries, options.effectiveTimeout(), patience);
    this.completions = completions;
    this.lastId = options.firstId() - 1;
  }

  /** Opens the first connection. May be called from any thread. */
  CompletableFuture<Void> open(SocketAddress router) {
    return CompletableFuture.completedFuture(current)
        .thenComposeAsync(
            first -> dial(router, options.session(), first).thenAccept(first::opened), loop);
  }

  private CompletableFuture<Link> dial(
      SocketAddress router, ClientValue session, Connection listener) {
    Open greeting = new Open(session, false, Math.toIntExact(options.timeout().toMillis()));
    return Link.open(loop, router, security, greeting, listener);
  }

  /** Returns the description of the latest connection. May be called from any thread. */
  Description description() {
    return Objects.requireNonNull(description);
  }

  /** Sends a request with the next id. */
  void send(ClientRequest request) {
    if (!closedWhy.isEmpty()) {
      report(request, RefusalReason.UNREACHABLE, closedWhy);
    } else if (open.size() >= options.outstandingMax()) {
      report(
          request,
          RefusalReason.BUSY,
          "this client already has "
              + options.outstandingMax()
              + " requests in flight; the request was not sent, retry it later");
    } else {
      request.id = ++lastId;
      open.add(request);
      sweepLater();
      submit(request);
    }
  }

  /** Sends a request whose outcome is ignored, or drops it if there is no room or connection. */
  void post(ClientRequest request) {
    if (closedWhy.isEmpty() && (current.link != null || unsent.size() < options.outstandingMax())) {
      request.id = ++lastId;
      submit(request);
    }
  }

  /** Stops waiting for a request and retrying it. */
  void abandon(ClientRequest request) {
    if (forget(request) && request.connection instanceof Connection carrier) {
      if (request.lane != Release.NO_LANE && carrier.link != null) {
        carrier.link.release(new Release(request.lane, request.id + 1));
      }
      carrier.drop(request);
    }
  }

  /** Releases the answers, fails the waiting requests, and closes all connections. */
  void close() {
    release();
    end("the client was closed");
    List.copyOf(connections).forEach(Connection::close);
  }

  /** Two records can have the same encoding, with their members in another order. */
  private boolean hasTypesOf(ClientRequest request) {
    return request.details.types().isEmpty()
        || request.details.types().equals(description().details(request.form.name()).types());
  }

  private void submit(ClientRequest request) {
    Link link = current.link;
    if (request.isCancelled()) {
      forget(request);
      return;
    }
    if (link == null) {
      postpone(request);
      return;
    }
    Catalogue catalogue = link.catalogue();
    int number = catalogue.requestNumber(request.form.name());
    RequestForm form = number < 0 ? null : catalogue.requests().get(number);
    if (form == null
        || !form.fields().equals(request.form.fields())
        || !hasTypesOf(request)
        || (request.future != null && !form.answered())) {
      fail(
          request,
          RefusalReason.INVALID,
          "a new program has changed or removed "
              + request.form.name()
              + "; the request was not sent");
      return;
    }
    if (request.isUncertain && !mayRetry(request)) {
      fail(request, RefusalReason.TIME_OUT, "no reply arrived; the request may still take effect");
      return;
    }
    try {
      link.send(number, request.id, open.low(request), request.fields);
    } catch (IllegalArgumentException removedNode) {
      fail(request, RefusalReason.INVALID, removedNode.getMessage() + " in the new program");
      return;
    }
    if (request.future != null) {
      request.connection = current;
      request.sentAtMillis = request.ageMillis();
      current.inFlight++;
    }
  }

  private boolean forget(ClientRequest request) {
    unsent.remove(request.id);
    return open.remove(request);
  }

  private void release() {
    Link link = current.link;
    if (link != null) {
      open.takeReleases().forEach(link::release);
    }
  }

  private void postpone(ClientRequest request) {
    unsent.put(request.id, request);
    if (request.postponedAtMillis < 0) {
      request.postponedAtMillis = request.ageMillis();
    }
    sweepLater();
  }

  private void sweepLater() {
    if (!isSweeping) {
      isSweeping = true;
      later(SWEEP_MILLIS, this::sweep);
    }
  }

  /** Ends the requests whose time is up, whatever their routers and the callbacks do. */
  private void sweep() {
    isSweeping = false;
    failOverdue();
    open.all().filter(deadlines::hasExpired).toList().forEach(this::expire);
    if (open.isReleaseDue()) {
      release();
    }
    if (completions.check() || !open.isIdle() || !unsent.isEmpty()) {
      sweepLater();
    }
  }

  private void expire(ClientRequest request) {
    Link.Listener carrier = request.connection;
    abandon(request);
    report(
        request,
        RefusalReason.TIME_OUT,
        "the router has not responded in time; the request may still take effect");
    // With short retries, every request would end before its connection counts as silent.
    if (retries.areEnabled() && carrier instanceof Connection silent) {
      silent.close();
    }
  }

  private void failOverdue() {
    for (ClientRequest request : unsent.values().stream().filter(deadlines::isOverdue).toList()) {
      fail(request, request.lastReason, request.lastDetail);
    }
  }

  private void fail(ClientRequest request, RefusalReason reason, String detail) {
    forget(request);
    report(request, reason, detail);
  }

  private void report(ClientRequest request, RefusalReason reason, String detail) {
    CompletableFuture<Reply> future = request.future;
    if (future != null) {
      RequestException failure = request.failure(reason, detail);
      completions.add(() -> future.completeExceptionally(failure));
      sweepLater();
    }
  }

  /** Ends an attempt, and also the request unless a retry is safe and can help. */
  private void retryOrFail(ClientRequest request, RefusalReason reason, String detail) {
    request.isUncertain |= reason.mayHaveTakenEffect();
    if (!retries.cover(reason) || !mayRetry(request)) {
      fail(request, reason, detail);
      return;
    }
    request.lastReason = reason;
    request.lastDetail = detail;
    unsent.put(request.id, request);
    later(
        request.nextPauseMillis(),
        () -> {
          if (unsent.remove(request.id) != null) {
            submit(request);
          }
        });
  }

  private boolean mayRetry(ClientRequest request) {
    String name = request.form.name();
    boolean isRepeatable =
        retries.repeatable().contains(name)
            || (request.details.isDeduplicated() && description().details(name).isDeduplicated());
    return closedWhy.isEmpty()
        && retries.areEnabled()
        && request.millisLeft(retries) > 0
        && (isRepeatable || !request.isUncertain);
  }

  private void end(String why) {
    if (closedWhy.isEmpty()) {
      closedWhy = why;
      List.copyOf(unsent.values())
          .forEach(request -> fail(request, RefusalReason.UNREACHABLE, why));
    }
  }

  private void reconnect() {
    long pauseNanos = Math.max(0, nextAttemptNanos - System.nanoTime());
    later(
        TimeUnit.NANOSECONDS.toMillis(pauseNanos),
        () -> {
          var _ = address.next().thenAcceptAsync(this::attempt, loop);
        });
  }

  private void attempt(SocketAddress router) {
    if (!closedWhy.isEmpty()) {
      return;
    }
    nextAttemptNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);
    Connection next = new Connection();
    CompletableFuture<Link> opening = dial(router, description().session(), next);
    later(
        ATTEMPT_MILLIS_MAX,
        () -> opening.completeExceptionally(new TimeoutException("no router answered")));
    var _ =
        opening.whenComplete((link, failure) -> {
          if (failure == null) {
            next.opened(link);
          } else {
            lastFailure = String.valueOf(failure.getMessage());
            reconnect();
          }
        });
  }

  private void later(long millis, Runnable action) {
    if (!loop.isShuttingDown()) {
      var _ = loop.schedule(action, millis, TimeUnit.MILLISECONDS);
    }
  }

  /** One connection of the session. */
  private final class Connection implements Link.Listener {
    /** Null before the connection has opened, and after it has closed. */
    @Nullable Link link;

    int inFlight;
    boolean isRetiring;

    void opened(Link opened) {
      link = opened;
      connections.add(this);
      if (!closedWhy.isEmpty()) {
        close();
        return;
      }
      address.connected();
      description =
          new Description(
              opened.session(),
              opened.catalogue(),
              new ClientCodecs(opened.catalogue()),
              opened.forbiddenRequests(),
              opened.details());
      Connection old = current;
      current = this;
      List<ClientRequest> waiting = List.copyOf(unsent.values());
      unsent.clear();
      waiting.forEach(ClientSession.this::submit);
      old.closeIfDone();
      if (retries.areEnabled()) {
        watch();
      }
    }

    private void watch() {
      if (carried().anyMatch(deadlines::isSilent)) {
        close();
      } else if (link != null) {
        later(WATCH_MILLIS, this::watch);
      }
    }

    private Stream<ClientRequest> carried() {
      return open.all().filter(request -> equals(request.connection));
    }

    @Override
    public void retiring() {
      if (!isRetiring && equals(current)) {
        isRetiring = true;
        reconnect();
      }
    }

    @Override
    public void replied(ReplyForm reply, Row row) {
      if (reply.idColumn() >= 0 && row.get(reply.idColumn()) instanceof Value.IntValue id) {
        ClientRequest request = take(id.value());
        if (request != null && request.future != null) {
          CompletableFuture<Reply> future = request.future;
          forget(request);
          completions.add(() -> future.complete(new Reply(reply, row)));
        }
      }
    }

    @Override
    public void refused(long id, RefusalReason reason, String detail) {
      ClientRequest request = take(id);
      if (request == null) {
        return;
      }
      if (reason == RefusalReason.BUSY) {
        open.releaseSoon();
      }
      if (reason != RefusalReason.STOPPING
          || !isRetiring
          || deadlines.isOverdue(request)
          || !closedWhy.isEmpty()) {
        retryOrFail(request, reason, detail);
      } else if (equals(current)) {
        postpone(request);
      } else {
        submit(request);
      }
    }

    /**
     * Returns the request with this id, if this connection carries it, and no longer carries it.
     */
    private @Nullable ClientRequest take(long id) {
      ClientRequest request = open.get(id);
      if (request == null || !equals(request.connection)) {
        return null;
      }
      drop(request);
      return request;
    }

    void drop(ClientRequest request) {
      request.connection = null;
      inFlight--;
      closeIfDone();
    }

    private void closeIfDone() {
      if (inFlight == 0 && !equals(current)) {
        close();
      }
    }

    void close() {
      Link closing = link;
      if (closing != null) {
        closing.flush();
        closing.close();
      }
    }

    @Override
    public void closed(String why) {
      link = null;
      connections.remove(this);
      if (retries.areEnabled() && description != null) {
        retiring();
      } else if (equals(current) && !isRetiring) {
        end(why);
      } else if (equals(current)) {
        later(deadlines.patience().toMillis(), this::giveUp);
      }
      for (ClientRequest request : carried().toList()) {
        request.connection = null;
        retryOrFail(request, RefusalReason.UNREACHABLE, why);
      }
    }

    private void giveUp() {
      if (equals(current)) {
        failOverdue();
        end("the router has stopped, and no other accepted the session: " + lastFailure);
      }
    }
  }
}
