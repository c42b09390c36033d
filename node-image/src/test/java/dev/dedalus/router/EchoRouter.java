package dev.dedalus.router;

import dev.dedalus.client.FlushPass;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.router.access.ClientPortSecurity;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.FakeNodeLinks;
import dev.dedalus.router.request.FakeRouterLinks;
import dev.dedalus.router.request.RequestTracker;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SampleProgram;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.TimerWheel;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * A router without nodes: {@code command} is answered at once, twice, by {@code committed} with its
 * payload, unless the payload is {@code silence}; nothing else is answered. The payload {@code
 * largest} is answered by the largest reply that a node can send, and {@code defect} throws.
 */
final class EchoRouter implements AutoCloseable {
  private static final CorsPolicy ORIGINS = CorsPolicy.parse("https://app.example.com");

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  final ClientCounters counters = new ClientCounters();
  final RequestTracker tracker;

  /** The session of each {@code command} that has reached the nodes, in order. */
  final Queue<ClientValue> sessions = new ConcurrentLinkedQueue<>();

  private final ClientServer port;

  EchoRouter(RouterLimits limits) throws IOException {
    this(limits, ClientPortSecurity.none());
  }

  EchoRouter(RouterLimits limits, ClientPortSecurity security) throws IOException {
    EventLoop loop = group.next();

    RequestTracker[] desks = new RequestTracker[1];
    FakeNodeLinks echo =
        new FakeNodeLinks(
            (node, relation, row) -> {
              if (row.values().contains(Value.bytes("defect"))) {
                throw new IllegalStateException("a planted defect");
              }
              if (relation.equals("command") && !row.get(2).equals(Value.bytes("silence"))) {
                ClientValue client = (ClientValue) row.get(0);
                sessions.add(client);
                Value payload = row.get(2).equals(Value.bytes("largest")) ? largest() : row.get(2);
                for (int i = 0; i < 2; i++) {
                  loop.execute(() ->
                      SampleProgram.reply(desks[0], "committed", client, row.get(1), payload));
                }
              }
            },
            node -> true);
    FlushPass pass = new FlushPass(loop);
    RouterCore core =
        new RouterCore(
            SampleProgram.placement(),
            Optional.empty(),
            limits,
            new SessionNumbers(0, 1, new SplittableRandom(7)),
            new RouterCore.Peers(echo, new FakeRouterLinks(), SampleProgram.unlimitedCredit()),
            pass);
    tracker = core.tracker();
    desks[0] = tracker;
    long start = System.nanoTime();
    var _ =
        loop.scheduleAtFixedRate(
            () -> tracker.advance(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)),
            TimerWheel.TICK_MILLIS,
            TimerWheel.TICK_MILLIS,
            TimeUnit.MILLISECONDS);

    port =
        new ClientServer(
            group, 0, ORIGINS, core.httpApi(counters), core.binaryApi(counters), pass, security);
    port.listenNow();
  }

  private static Value largest() {
    // The batch's prefix, the relation, the session, the id and the length take 42 bytes.
    return Value.BytesValue.wrap(new byte[FrameLayout.BODY_BYTES_MAX - 42]);
  }

  /** Sends a session the reply {@code news}, which answers no request. */
  void announce(ClientValue session, String text) {
    group
        .submit(() -> SampleProgram.reply(tracker, "news", session, Value.of(text)))
        .syncUninterruptibly();
  }

  int port() {
    return port.port();
  }

  @Override
  public void close() {
    port.close();
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
