package dev.dedalus.client;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A session with a running protocol, over a connection to a router. Any thread may send requests.
 * Their futures complete in order on one thread of the client, and on further threads while a
 * callback delays others. Cancelling a future ends its wait and its retries. If the router
 * announces that it stops, the client connects to the same address again and resumes the session.
 * If the connection breaks, all unanswered requests fail, but they may still take effect. {@link
 * Retries} change that.
 */
public final class DedalusClient implements AutoCloseable {
  private static final Duration CONNECT_TIME_MAX = Duration.ofSeconds(30);

  private final EventLoopGroup group;
  private final EventLoop loop;
  private final ClientSession session;
  private final Completions completions;

  private DedalusClient(
      EventLoopGroup group, EventLoop loop, ClientSession session, Completions completions) {
    this.completions = completions;
    this.group = group;
    this.loop = loop;
    this.session = session;
  }

  /**
   * Connects to a router and blocks until the session is open.
   *
   * @throws RequestException if the router is unreachable or rejects the session
   */
  public static DedalusClient connect(SocketAddress router, ClientOptions options) {
    return connect(router, options, ClientSecurity.NONE);
  }

  /**
   * Connects to a router with TLS or credentials, and blocks until the session is open.
   *
   * @throws RequestException if a file of the security settings is invalid, or the router is
   *     unreachable, is not trusted, or rejects the credentials or the session
   */
  public static DedalusClient connect(
      SocketAddress router, ClientOptions options, ClientSecurity security) {
    return connect(router, options, security, Retries.NONE);
  }

  /**
   * Connects a client that reconnects and retries, and blocks until the session is open.
   *
   * @throws IllegalArgumentException if the retries and the timeout together exceed four minutes
   * @throws RequestException if this first connection fails
   */
  public static DedalusClient connect(
      SocketAddress router, ClientOptions options, ClientSecurity security, Retries retries) {
    if (retries.areEnabled()
        && retries.within().plus(options.effectiveTimeout()).compareTo(Retries.TOTAL_MAX) > 0) {
      throw new IllegalArgumentException(
          "the retries and the timeout together must not exceed 4 minutes, because stored answers expire");
    }
    return connect(router, options, security, retries, ClientSession.PATIENCE);
  }

  static DedalusClient connect(
      SocketAddress router,
      ClientOptions options,
      ClientSecurity security,
      Retries retries,
      Duration patience) {
    Completions completions = new Completions();
    EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    EventLoop loop = group.next();
    ClientSession session =
        new ClientSession(loop, router, security, options, retries, patience, completions);
    DedalusClient client = new DedalusClient(group, loop, session, completions);
    try {
      session.open(router).orTimeout(CONNECT_TIME_MAX.toSeconds(), TimeUnit.SECONDS).join();
      return client;
    } catch (CompletionException e) {
      client.close();
      throw switch (e.getCause()) {
        case RequestException refused -> refused;
        case TimeoutException _ ->
            new RequestException(
                RefusalReason.UNREACHABLE,
                "no session at "
                    + router
                    + " has opened within "
                    + CONNECT_TIME_MAX.toSeconds()
                    + " s");
        case null, default -> e;
      };
    }
  }

  /** Returns the session, which a later connection can resume through {@link ClientOptions}. */
  public ClientValue session() {
    return session.description().session();
  }

  /** Returns the protocol's requests and replies, which a live migration can change. */
  public Catalogue catalogue() {
    return session.description().catalogue();
  }

  /**
   * Returns the requests that the caller was not allowed to send when it connected. This is the
   * only way to learn that the router will reject a {@link #post}.
   */
  public List<String> forbiddenRequests() {
    return session.description().forbidden();
  }

  /**
   * Sends a request with the session's next id.
   *
   * @param fields the request's fields, in the declared order and of the declared types. The last
   *     ones can be omitted if they have defaults.
   * @return a future for the first reply, which fails with a {@link RequestException}
   * @throws java.util.NoSuchElementException if there is no such request
   * @throws IllegalArgumentException if the number or the types of the fields are wrong, or the
   *     request declares no reply
   */
  public CompletableFuture<Reply> send(String request, Value... fields) {
    return send(session.description(), request, Duration.ZERO, fields);
  }

  /**
   * Sends a request, and lets the service withhold a reply that means "not yet" for up to five
   * minutes. The timeout starts after the wait. Closing the client or cancelling the future ends
   * the wait.
   */
  public CompletableFuture<Reply> send(String request, Duration wait, Value... fields) {
    return send(session.description(), request, wait, fields);
  }

  private CompletableFuture<Reply> send(
      ClientSession.Description known, String request, Duration wait, Value... fields) {
    if (wait.isNegative() || wait.compareTo(Duration.ofMillis(Wait.MILLIS_MAX)) > 0) {
      throw new IllegalArgumentException("a wait must be between 0 and 5 minutes, not " + wait);
    }
    RequestForm form = known.catalogue().request(request);
    if (!form.answered()) {
      throw new IllegalArgumentException(request + " declares no reply; use post() to send it");
    }
    Row row = known.details(request).completed(form, Row.of(fields));
    known.codecs().check(known.catalogue().requestNumber(request), row);
    CompletableFuture<Reply> future = new CompletableFuture<>();
    ClientRequest call = new ClientRequest(form, known.details(request), row, wait, future);
    if (completions.isFull()) {
      future.completeExceptionally(
          new RequestException(
              RefusalReason.BUSY,
              "too many callbacks of this client have not returned; the request was not sent"));
    } else if (!execute(() -> session.send(call))) {
      future.completeExceptionally(
          new RequestException(RefusalReason.UNREACHABLE, "the client was closed"));
    }
    return whenAbandoned(future, () -> execute(() -> session.abandon(call)));
  }

  /** Runs an action if the user ends a future, as with {@code cancel} or {@code orTimeout}. */
  private static <T> CompletableFuture<T> whenAbandoned(
      CompletableFuture<T> future, Runnable action) {
    var _ =
        future.whenComplete((_, failure) -> {
          if (failure != null && !(failure instanceof RequestException)) {
            action.run();
          }
        });
    return future;
  }

  /** Runs a task on the connection's thread, or returns false if the client is closed. */
  private boolean execute(Runnable task) {
    try {
      loop.execute(task);
      return true;
    } catch (RejectedExecutionException _) {
      return false;
    }
  }

  /**
   * Sends a request whose fields are plain Java objects, by name. Fields with a default can be
   * omitted.
   *
   * <p>An int is a {@code Long} or an {@code Integer}, bytes are a {@code byte[]}, a record is a
   * {@code Map}, and a list, a set or a tuple is a {@code List}. An optional value is an {@code
   * Optional}; a request can also give it directly, or omit it.
   *
   * @return a future for the first reply, which fails with a {@link RequestException}
   * @throws java.util.NoSuchElementException if there is no such request
   * @throws IllegalArgumentException if a field is unknown, missing or of the wrong type
   */
  public CompletableFuture<NamedReply> call(String request, Map<String, ?> fields) {
    return call(request, fields, Duration.ZERO);
  }

  /**
   * Like {@link #call(String, Map)}, but {@linkplain #send(String, Duration, Value...) may wait}.
   */
  public CompletableFuture<NamedReply> call(String request, Map<String, ?> fields, Duration wait) {
    ClientSession.Description known = session.description();
    List<Field> declared = known.catalogue().request(request).fields();
    List<String> names = declared.stream().map(Field::name).toList();
    if (!names.containsAll(fields.keySet())) {
      throw new IllegalArgumentException(
          request + " has only the fields " + names + ", not all of " + fields.keySet());
    }
    FieldDetails details = known.details(request);
    Value[] values =
        declared.stream()
            .map(field -> {
              Value fallback =
                  fields.containsKey(field.name()) ? null : details.defaults().get(field.name());
              return fallback != null
                  ? fallback
                  : JavaValues.value(fields.get(field.name()), details.type(field), field.name());
            })
            .toArray(Value[]::new);
    CompletableFuture<Reply> sent = send(known, request, wait, values);
    return whenAbandoned(sent.thenApply(reply -> named(reply, known)), () -> sent.cancel(false));
  }

  /**
   * A live migration can replace the catalogue between a request and its reply. Each has its own
   * forms.
   */
  @SuppressWarnings("ReferenceEquality")
  private NamedReply named(Reply reply, ClientSession.Description earlier) {
    ClientSession.Description known =
        earlier.catalogue().replies().stream().anyMatch(form -> form == reply.form())
            ? earlier
            : session.description();
    Map<String, Object> fields = new LinkedHashMap<>();
    for (Field field : reply.form().columns()) {
      fields.put(
          field.name(),
          JavaValues.object(
              reply.value(field.name()), known.details(reply.relation()).type(field)));
    }
    return new NamedReply(reply.relation(), fields);
  }

  /** Returns the declared types and the defaults of a request or a reply. */
  public FieldDetails details(String message) {
    return session.description().details(message);
  }

  /**
   * Sends a request with the session's next id, and ignores its outcome. If the connection is
   * closed, the request is dropped silently.
   *
   * @param fields the request's fields, in the declared order and of the declared types. The last
   *     ones can be omitted if they have defaults.
   * @throws java.util.NoSuchElementException if there is no such request
   * @throws IllegalArgumentException if the number or the types of the fields are wrong
   */
  public void post(String request, Value... fields) {
    ClientSession.Description known = session.description();
    RequestForm form = known.catalogue().request(request);
    Row row = known.details(request).completed(form, Row.of(fields));
    known.codecs().check(known.catalogue().requestNumber(request), row);
    ClientRequest call = new ClientRequest(form, known.details(request), row, Duration.ZERO, null);
    execute(() -> session.post(call));
  }

  /** Writes the pending requests, ends all calls, and closes the connection. */
  @Override
  public void close() {
    // A loop that shuts down closes its connections before it runs its remaining tasks.
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    if (execute(
        () -> {
          session.close();
          written.complete(true);
        })) {
      written.completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
    }
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    completions.close();
  }
}
