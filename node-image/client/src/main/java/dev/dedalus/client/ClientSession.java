package dev.dedalus.client;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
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

  /** How long after a request's timeout its router counts as dead. */
  private static final long SILENCE_MILLIS_MAX = 5_000;

  private static final long WATCH_MILLIS = 1_000;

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
  private final Duration patience;

  /** The requests whose futures have not completed, by id. */
  private final SortedMap<Long, ClientRequest> unanswered = new TreeMap<>();

  /** The same for the requests that may wait, which must not hold down the others' {@code low}. */
  private final Map<Long, ClientRequest> waiters = new LinkedHashMap<>();

  private final BitSet lanes = new BitSet();

  /** The requests that wait for the next connection, by id. */
  private final SortedMap<Long, ClientRequest> unsent = new TreeMap<>();

  private final Set<Connection> connections = new LinkedHashSet<>();
  private Connection current = new Connection();
  private volatile @Nullable Description description;
  private long lastId;
  private long nextAttemptNanos = System.nanoTime();
  private String lastFailure = "";
  private String closedWhy = "";

  ClientSession(
      EventLoop loop,
      SocketAddress router,
      ClientSecurity security,
      ClientOptions options,
      Retries retries,
      Duration patience) {
    this.loop = loop;
    this.address = new RouterAddress(router);
    this.security = security;
    this.options = options;
    this.retries = retries;
    this.patience = patience;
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
    Open open = new Open(session, false, Math.toIntExact(options.timeout().toMillis()));
    return Link.open(loop, router, security, open, listener);
  }

  /** Returns the description of the latest connection. May be called from any thread. */
  Description description() {
    return Objects.requireNonNull(description);
  }

  /** Sends a request with the next id. */
  void send(
      RequestForm form,
      FieldDetails details,
      Row fields,
      Duration wait,
      CompletableFuture<Reply> future) {
    if (!closedWhy.isEmpty()) {
      future.completeExceptionally(new RequestException(RefusalReason.UNREACHABLE, closedWhy));
    } else if (unanswered.size() + waiters.size() >= options.outstandingMax()) {
      future.completeExceptionally(
          new RequestException(
              RefusalReason.BUSY,
              "this client already has "
                  + options.outstandingMax()
                  + " requests in flight; the request was not sent, retry it later"));
    } else {
      ClientRequest request = new ClientRequest(++lastId, form, details, fields, future);
      if (wait.isZero() || !details.canWait()) {
        unanswered.put(request.id, request);
      } else {
        request.lane = lanes.nextClearBit(0);
        request.waitMillis = wait.toMillis();
        lanes.set(request.lane);
        waiters.put(request.id, request);
      }
      begin(request);
    }
  }

  /** Sends a request whose outcome is ignored, or drops it if there is no room or connection. */
  void post(RequestForm form, FieldDetails details, Row fields) {
    if (closedWhy.isEmpty() && (current.link != null || unsent.size() < options.outstandingMax())) {
      begin(new ClientRequest(++lastId, form, details, fields, null));
    }
  }

  /** Fails the waiting requests, and closes all connections. */
  void close() {
    end("the client was closed");
    List.copyOf(connections).forEach(Connection::close);
  }

  /** Two records can have the same encoding, with their members in another order. */
  private boolean hasTypesOf(ClientRequest request) {
    return request.details.types().isEmpty()
        || request.details.types().equals(description().details(request.form.name()).types());
  }

  private void begin(ClientRequest request) {
    if (retries.areEnabled() || request.lane >= 0) {
      request.startClocks();
    }
    submit(request);
  }

  private void submit(ClientRequest request) {
    Link link = current.link;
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
      link.send(number, request.id, low(request), request.fields);
    } catch (IllegalArgumentException removedNode) {
      fail(request, RefusalReason.INVALID, removedNode.getMessage() + " in the new program");
      return;
    }
    if (request.future != null) {
      request.connection = current;
      request.sentAtMillis = retries.areEnabled() ? request.ageMillis() : 0;
      current.inFlight++;
    }
  }

  private long low(ClientRequest request) {
    if (request.lane >= 0) {
      return new Wait(request.lane, Math.max(0, request.waitMillis - request.ageMillis())).low();
    }
    return unanswered.isEmpty() ? request.id : Math.min(request.id, unanswered.firstKey());
  }

  private void forget(ClientRequest request) {
    if (request.lane < 0) {
      unanswered.remove(request.id);
    } else if (waiters.remove(request.id) != null) {
      lanes.clear(request.lane);
    }
  }

  private void postpone(ClientRequest request) {
    unsent.put(request.id, request);
    if (!request.hasDeadline || retries.areEnabled()) {
      request.hasDeadline = true;
      later(
          retries.areEnabled() ? request.millisLeft(retries) : patience.toMillis(),
          () -> expire(request));
    }
  }

  private void expire(ClientRequest request) {
    // A wait can outlast several routers.
    request.isOverdue = request.lane < 0 || request.ageMillis() > request.waitMillis;
    request.hasDeadline = request.isOverdue;
    if (unsent.containsKey(request.id)) {
      fail(
          request,
          RefusalReason.STOPPING,
          "the client has reached only routers that are stopping or down; the request was not sent");
    }
  }

  private void fail(ClientRequest request, RefusalReason reason, String detail) {
    forget(request);
    unsent.remove(request.id);
    request.fail(reason, detail);
  }

  /** Ends an attempt, and also the request unless a retry is safe and can help. */
  private void retryOrFail(ClientRequest request, RefusalReason reason, String detail) {
    request.isUncertain |= reason.mayHaveTakenEffect();
    if (!retries.cover(reason) || !mayRetry(request)) {
      fail(request, reason, detail);
      return;
    }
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

    /** Closes the connection if its router does not even report timeouts. */
    private void watch() {
      long limit = options.effectiveTimeout().toMillis() + SILENCE_MILLIS_MAX;
      if (carried().anyMatch(request -> request.silentMillis() > limit)) {
        close();
      } else if (link != null) {
        later(WATCH_MILLIS, this::watch);
      }
    }

    private Stream<ClientRequest> carried() {
      return Stream.concat(unanswered.values().stream(), waiters.values().stream())
          .filter(request -> equals(request.connection));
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
          forget(request);
          request.future.complete(new Reply(reply, row));
        }
      }
    }

    @Override
    public void refused(long id, RefusalReason reason, String detail) {
      ClientRequest request = take(id);
      if (request == null) {
        return;
      }
      if (reason != RefusalReason.STOPPING
          || !isRetiring
          || request.isOverdue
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
      ClientRequest request = unanswered.get(id);
      if (request == null) {
        request = waiters.get(id);
      }
      if (request == null || !equals(request.connection)) {
        return null;
      }
      request.connection = null;
      inFlight--;
      closeIfDone();
      return request;
    }

    private void closeIfDone() {
      if (inFlight == 0 && !equals(current)) {
        close();
      }
    }

    void close() {
      Link open = link;
      if (open != null) {
        open.flush();
        open.close();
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
        later(patience.toMillis(), this::giveUp);
      }
      for (ClientRequest request : carried().toList()) {
        request.connection = null;
        retryOrFail(request, RefusalReason.UNREACHABLE, why);
      }
    }

    private void giveUp() {
      if (equals(current)) {
        end("the router has stopped, and no other accepted the session: " + lastFailure);
      }
    }
  }
}
