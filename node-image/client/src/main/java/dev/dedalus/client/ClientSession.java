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
 * its last reply. A request is sent again only if a router has rejected it as not sent. Used by the
 * loop's thread, unless stated otherwise.
 */
final class ClientSession {
  /** How long a request waits for a new connection, and how long the client tries without one. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final long PAUSE_MILLIS = 100;
  private static final long ATTEMPT_MILLIS_MAX = 3_000;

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
  private final Duration patience;

  /** The requests whose futures have not completed, by id. */
  private final SortedMap<Long, Request> unanswered = new TreeMap<>();

  /** The same for the requests that may wait, which must not hold down the others' {@code low}. */
  private final Map<Long, Request> waiters = new LinkedHashMap<>();

  private final BitSet lanes = new BitSet();

  /** The requests that wait for the next connection, by id. */
  private final SortedMap<Long, Request> unsent = new TreeMap<>();

  private final Set<Connection> connections = new LinkedHashSet<>();
  private Connection current = new Connection();
  private volatile @Nullable Description description;
  private long lastId;
  private long nextAttemptNanos = System.nanoTime();
  private String lastFailure = "";
  private String closedWhy = "";

  /** A request. One without a future has been posted. */
  private static final class Request {
    final long id;
    final RequestForm form;
    final FieldDetails details;
    final Row fields;
    final @Nullable CompletableFuture<Reply> future;
    @Nullable Connection connection;
    boolean hasDeadline;
    boolean isOverdue;
    int lane = -1;
    long waitEndNanos;

    Request(
        long id,
        RequestForm form,
        FieldDetails details,
        Row fields,
        @Nullable CompletableFuture<Reply> future) {
      this.id = id;
      this.form = form;
      this.details = details;
      this.fields = fields;
      this.future = future;
    }
  }

  ClientSession(
      EventLoop loop,
      SocketAddress router,
      ClientSecurity security,
      ClientOptions options,
      Duration patience) {
    this.loop = loop;
    this.address = new RouterAddress(router);
    this.security = security;
    this.options = options;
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
      Request request = new Request(++lastId, form, details, fields, future);
      if (wait.isZero() || !details.canWait()) {
        unanswered.put(request.id, request);
      } else {
        request.lane = lanes.nextClearBit(0);
        request.waitEndNanos = System.nanoTime() + wait.toNanos();
        lanes.set(request.lane);
        waiters.put(request.id, request);
      }
      submit(request);
    }
  }

  /** Sends a request whose outcome is ignored, or drops it if there is no room or connection. */
  void post(RequestForm form, FieldDetails details, Row fields) {
    if (closedWhy.isEmpty() && (current.link != null || unsent.size() < options.outstandingMax())) {
      submit(new Request(++lastId, form, details, fields, null));
    }
  }

  /** Fails the waiting requests, and closes all connections. */
  void close() {
    end("the client was closed");
    List.copyOf(connections).forEach(Connection::close);
  }

  /** Two records can have the same encoding, with their members in another order. */
  private boolean hasTypesOf(Request request) {
    return request.details.types().isEmpty()
        || request.details.types().equals(description().details(request.form.name()).types());
  }

  private void submit(Request request) {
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
    try {
      link.send(number, request.id, low(request), request.fields);
    } catch (IllegalArgumentException removedNode) {
      fail(request, RefusalReason.INVALID, removedNode.getMessage() + " in the new program");
      return;
    }
    if (request.future != null) {
      request.connection = current;
      current.inFlight++;
    }
  }

  private long low(Request request) {
    if (request.lane >= 0) {
      return new Wait(
              request.lane,
              Math.max(0, TimeUnit.NANOSECONDS.toMillis(request.waitEndNanos - System.nanoTime())))
          .low();
    }
    return unanswered.isEmpty() ? request.id : Math.min(request.id, unanswered.firstKey());
  }

  private void forget(Request request) {
    if (request.lane < 0) {
      unanswered.remove(request.id);
    } else if (waiters.remove(request.id) != null) {
      lanes.clear(request.lane);
    }
  }

  private void postpone(Request request) {
    unsent.put(request.id, request);
    if (!request.hasDeadline) {
      request.hasDeadline = true;
      later(patience.toMillis(), () -> expire(request));
    }
  }

  private void expire(Request request) {
    // A wait can outlast several routers.
    request.isOverdue = request.lane < 0 || System.nanoTime() - request.waitEndNanos > 0;
    request.hasDeadline = request.isOverdue;
    if (unsent.containsKey(request.id)) {
      fail(
          request,
          RefusalReason.STOPPING,
          "the client has reached only routers that are stopping; the request was not sent");
    }
  }

  private void fail(Request request, RefusalReason reason, String detail) {
    forget(request);
    unsent.remove(request.id);
    if (request.future != null) {
      request.future.completeExceptionally(new RequestException(reason, detail));
    }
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
          var unused = address.next().thenAcceptAsync(this::attempt, loop);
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
    var unused =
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
      var unused = loop.schedule(action, millis, TimeUnit.MILLISECONDS);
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
      List<Request> waiting = List.copyOf(unsent.values());
      unsent.clear();
      waiting.forEach(ClientSession.this::submit);
      old.closeIfDone();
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
        Request request = take(id.value());
        if (request != null && request.future != null) {
          forget(request);
          request.future.complete(new Reply(reply, row));
        }
      }
    }

    @Override
    public void refused(long id, RefusalReason reason, String detail) {
      Request request = take(id);
      if (request == null) {
        return;
      }
      if (reason != RefusalReason.STOPPING
          || !isRetiring
          || request.isOverdue
          || !closedWhy.isEmpty()) {
        fail(request, reason, detail);
      } else if (equals(current)) {
        postpone(request);
      } else {
        submit(request);
      }
    }

    /**
     * Returns the request with this id, if this connection carries it, and no longer carries it.
     */
    private @Nullable Request take(long id) {
      Request request = unanswered.get(id);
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
      if (equals(current) && !isRetiring) {
        end(why);
      } else if (equals(current)) {
        later(patience.toMillis(), this::giveUp);
      }
      for (Request request :
          Stream.concat(unanswered.values().stream(), waiters.values().stream()).toList()) {
        if (equals(request.connection)) {
          fail(request, RefusalReason.UNREACHABLE, why);
        }
      }
    }

    private void giveUp() {
      if (equals(current)) {
        end("the router has stopped, and no other accepted the session: " + lastFailure);
      }
    }
  }
}
