package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.FlushPass;
import dev.dedalus.client.Reply;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.ShardedSample;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.transport.NetworkSettings;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.transport.Receiver;
import dev.dedalus.transport.TestEpochs;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two routers of a sharded plan, and a node whose first answer to every request is foreign. */
@Timeout(60)
class ShardedRouterIT {
  private static final String PLAN = "0123";
  private static final int SHARDS = 4;
  private static final Placement PLACEMENT = ShardedSample.placement("int", SHARDS, 1);
  private static final Value HUGE = Value.BytesValue.wrap(new byte[FrameLayout.BODY_BYTES_MAX]);

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final FlushPass pass = new FlushPass(group.next());
  private final WireRelations relations = new WireRelations(PLACEMENT);
  private final Map<String, AddressBook.Address> addresses = new TreeMap<>();
  private final List<RouterProcess> routers = new ArrayList<>();
  private final List<PeerNetwork> nodes = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    for (int i = 0; i < 2; i++) {
      int instance = i;
      String name = "store-" + i + "-0";
      PeerNetwork node =
          new PeerNetwork(
              group.next(),
              NetworkSettings.of(PLAN, name, TestEpochs.of(1, 1), 0),
              relations,
              new Receiver() {
                @Override
                public void arrived(String from, WireMessage message) {
                  answer(instance, message);
                }

                @Override
                public Optional<QuotaGrant> quotaQueried(String router, QuotaQuery query) {
                  return Optional.of(new QuotaGrant(query.settled(), 1 << 20, ""));
                }
              },
              new SimpleMeterRegistry(),
              line -> {});
      node.listen();
      nodes.add(node);
      addresses.put(name, new AddressBook.Address("127.0.0.1", node.port()));
      RouterProcess router =
          RouterProcess.start(
              new RouterSettings(
                  PLACEMENT, PLAN, i, 2, 0, 0, 0, RouterLimits.standard(), CorsPolicy.NONE),
              Optional.empty(),
              line -> {});
      routers.add(router);
      addresses.put(
          "router-" + i, new AddressBook.Address("127.0.0.1", router.announcement().port()));
    }
    AddressBook book = name -> Optional.ofNullable(addresses.get(name));
    nodes.forEach(node -> node.addresses(book));
    routers.forEach(router -> router.connect(book));
  }

  @AfterEach
  void stop() {
    routers.forEach(RouterProcess::close);
    nodes.forEach(PeerNetwork::close);
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  /** Sends a reply, an error and an oversized reply from another shard, and then the true reply. */
  private void answer(int instance, WireMessage request) {
    PeerNetwork node = nodes.get(instance);
    ClientValue client = (ClientValue) request.row().get(0);
    Value id = request.row().get(1);
    String home = "router-" + HomeRouter.of(client, 2);
    int other = request.shard() ^ 1;
    int stored = relations.number("stored");
    int reject = relations.number(RejectReply.NAME);
    node.send(home, relations.tag(stored, other), client, Row.of(id, Value.bytes("foreign")));
    node.send(
        home, relations.tag(reject, other), client, Row.of(id, Value.of("invalid"), Value.of("")));
    node.send(home, relations.tag(stored, other), client, Row.of(id, HUGE));
    node.send(
        home,
        relations.tag(stored, request.shard()),
        client,
        Row.of(id, Value.bytes("shard " + request.shard())));
    pass.add(() -> {
      node.taken();
      node.flush();
    });
  }

  private DedalusClient connect(int router, ClientOptions options) {
    return DedalusClient.connect(
        loopback(routers.get(router).announcement().clientPort().orElseThrow()), options);
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static void putToEachShard(DedalusClient client) {
    for (int shard = 0; shard < SHARDS; shard++) {
      Reply reply =
          client.send("put", Value.bytes(""), ShardedSample.keyOf(new Shard(shard, SHARDS))).join();
      assertEquals(Value.bytes("shard " + shard), reply.value("value"));
    }
  }

  @Test
  void aHotKeyIsSampledInItsOwnRange() {
    Value key = ShardedSample.keyOf(new Shard(SHARDS - 1, SHARDS));
    try (DedalusClient client = connect(0, ClientOptions.newSession())) {
      for (int i = 0; i < 100; i++) {
        client.send("put", Value.bytes(""), key).join();
      }
    }
    Map<String, Double> samples =
        MetricsText.ask(loopback(routers.getFirst().announcement().healthPort()), 30_000)
            .sums("dedalus_router_key_samples_total", "range");
    samples.values().removeIf(count -> count == 0);
    assertEquals(
        List.of(String.valueOf(Shard.ofKey(key, Shard.COUNT_MAX).index())),
        List.copyOf(samples.keySet()));
  }

  @Test
  void clientsGetOnlyTheOwnShardsReplyAtAnyRouter() {
    ClientValue session;
    try (DedalusClient atHome = connect(0, ClientOptions.newSession())) {
      session = atHome.session();
      putToEachShard(atHome);
    }
    try (DedalusClient forwarded = connect(1, new ClientOptions(session, 100, Duration.ZERO, 10))) {
      putToEachShard(forwarded);
    }
    MetricsText metrics =
        MetricsText.ask(loopback(routers.getFirst().announcement().healthPort()), 30_000);
    assertTrue(metrics.sum("dedalus_router_replies_foreign_total") >= 3 * 2 * SHARDS);
    Map<String, Double> twoEach = Map.of("0", 2.0, "1", 2.0, "2", 2.0, "3", 2.0);
    assertEquals(twoEach, metrics.sums("dedalus_router_shard_requests_total", "shard"));
    assertEquals(twoEach, metrics.sums("dedalus_router_shard_replies_total", "shard"));
    assertEquals(
        twoEach.keySet(), metrics.sums("dedalus_router_shard_unanswered", "shard").keySet());
  }
}
