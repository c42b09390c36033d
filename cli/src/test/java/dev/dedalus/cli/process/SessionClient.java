package dev.dedalus.cli.process;

import dev.dedalus.client.Link;
import dev.dedalus.client.Open;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client of a store that spreads its callers over binary sessions. A session outlives its
 * connections, and retries a request with the same id, so the program sees only one request.
 */
final class SessionClient implements RegisterWorkload.Store, AutoCloseable {
  private static final int PAUSE_MILLIS = 20;
  private static final int WAIT_MILLIS_MAX = 300_000;

  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final AtomicLong duplicateReplies = new AtomicLong();
  private final SocketAddress router;
  private final List<Session> sessions;

  private record Request(String name, Row fields, CompletableFuture<String> answer) {}

  SessionClient(SocketAddress router, int sessions) {
    this.router = router;
    this.sessions = Stream.generate(Session::new).limit(sessions).toList();
    loop.execute(() -> this.sessions.forEach(Session::connect));
  }

  @Override
  public String ask(int client, String operation, String... fields) throws Exception {
    Row row = Row.of(Arrays.stream(fields).map(Value::of).toArray(Value[]::new));
    Request request = new Request(operation, row, new CompletableFuture<>());
    loop.execute(() -> sessions.get(client % sessions.size()).ask(request));
    return request.answer().get(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  /** Returns the number of replies to requests that were already answered. */
  long duplicateReplies() {
    return duplicateReplies.get();
  }

  @Override
  public void close() {
    loop.submit(() -> sessions.forEach(Session::close)).syncUninterruptibly();
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private void later(Runnable action) {
    var _ = loop.schedule(action, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Only the event loop uses a session. */
  private final class Session implements Link.Listener {
    private final SortedMap<Long, Request> unanswered = new TreeMap<>();
    private ClientValue name = ClientValue.NOBODY;
    private @Nullable Link link;
    private long lastId;
    private boolean isClosed;

    void connect() {
      if (isClosed) {
        return;
      }
      var _ =
          Link.open(loop, router, new Open(name, false, WAIT_MILLIS_MAX), this)
              .whenComplete((opened, failure) -> {
                if (failure != null) {
                  later(this::connect);
                  return;
                }
                link = opened;
                name = opened.session();
                unanswered.keySet().forEach(this::send);
              });
    }

    void ask(Request request) {
      unanswered.put(++lastId, request);
      send(lastId);
    }

    private void send(long id) {
      Request request = unanswered.get(id);
      if (request != null && link != null) {
        int number = link.catalogue().requestNumber(request.name());
        link.send(number, id, unanswered.firstKey(), request.fields());
      }
    }

    @Override
    public void replied(ReplyForm reply, Row row) {
      Request request = unanswered.remove(((Value.IntValue) row.get(reply.idColumn())).value());
      if (request == null) {
        duplicateReplies.incrementAndGet();
      } else if (reply.name().equals("found")) {
        request.answer().complete("found " + ((Value.StringValue) row.get(1)).value());
      } else {
        request.answer().complete(reply.name());
      }
    }

    @Override
    public void refused(long id, RefusalReason reason, String detail) {
      later(() -> send(id));
    }

    @Override
    public void closed(String why) {
      if (link != null) {
        link = null;
        later(this::connect);
      }
    }

    void close() {
      isClosed = true;
      if (link != null) {
        link.close();
      }
    }
  }
}
