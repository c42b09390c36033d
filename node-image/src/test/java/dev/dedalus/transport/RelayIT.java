package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.WireText;
import dev.dedalus.transport.address.AddressBook.Address;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.relay.Tunnels;
import dev.dedalus.transport.tls.TestCredentials;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes on loopback, between two of which the link fails. */
class RelayIT {
  private static final String ROUTER = "router-0";
  private static final String LEADER = "beta-0-0";
  private static final String FOLLOWER = "beta-1-0";
  private static final String OTHER = "beta-2-0";

  private final TestAuthority authority = TestAuthority.create("ca");

  /** The ports by the receiver's name, or by the names of the sender and the receiver. */
  private final Map<String, Integer> ports = new ConcurrentHashMap<>();

  private final List<AutoCloseable> opened = new ArrayList<>();
  private boolean usesTls;
  @TempDir Path parent;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"beta-0-0, true, true", "router-1, false, false"})
  void aSilentLinkIsRelayedUntilItHeals(String name, boolean tls, boolean bothWays)
      throws Exception {
    usesTls = tls;
    TestPeer router = start(ROUTER);
    TestPeer peer = start(name);
    TestPeer relay = start(FOLLOWER);
    BlackholeProxy there = proxy(ROUTER, name, peer);
    BlackholeProxy back = proxy(name, ROUTER, router);
    deliver(router, name, peer, 1);
    deliver(peer, ROUTER, router, 1);
    deliver(router, FOLLOWER, relay, 1);
    deliver(peer, FOLLOWER, relay, 1);

    there.hold();
    if (bothWays) {
      back.hold();
    }
    deliver(router, name, peer, 100);
    deliver(peer, ROUTER, router, 100);
    router.query(name, 7, QuotaQuery.Outcome.SENT);
    assertEquals(Optional.of(new QuotaGrant(7, 1, ROUTER)), router.awaitGrant());
    awaitPath(router, name, true);
    awaitPath(peer, ROUTER, bothWays);

    ports.remove(ROUTER + name);
    awaitPath(router, name, false);
    deliver(router, name, peer, 100);
    assertEquals(0, router.unexpected() + peer.unexpected() + relay.unexpected());
  }

  @Test
  void anIdleLinkThatFailsIsReportedUntilItHasARelay() throws Exception {
    TestPeer router = start(ROUTER);
    TestPeer leader = start(LEADER);
    BlackholeProxy proxy = proxy(ROUTER, LEADER, leader);
    deliver(router, LEADER, leader, 1);
    Supplier<ProgressStatus> status =
        router.run(
            network -> new LinkProbe(network, router.loop()).addTo(() -> ProgressStatus.RUNNING));
    assertEquals(Optional.of(Map.of()), status.get().unreachable());
    router.await(network -> network.peer(LEADER).echoes() > 0);

    proxy.hold();
    router.await(_ -> status.get().unreachable().orElseThrow().containsKey(LEADER));

    TestPeer relay = start(FOLLOWER);
    deliver(relay, LEADER, leader, 1);
    deliver(router, FOLLOWER, relay, 1);
    router.await(_ -> status.get().unreachable().orElseThrow().isEmpty());
  }

  @Test
  void anotherRelayTakesOverTheMessagesInFlight() throws Exception {
    TestPeer router = start(ROUTER);
    TestPeer leader = start(LEADER);
    TestPeer first = start(FOLLOWER);
    TestPeer second = start(OTHER);
    deliver(first, LEADER, leader, 1);
    deliver(second, LEADER, leader, 1);
    deliver(router, FOLLOWER, first, 1);
    proxy(ROUTER, LEADER, leader).hold();
    deliver(router, LEADER, leader, 1);
    deliver(router, OTHER, second, 1);

    hold(leader, true);
    router.send(LEADER, 1, 300, 50_000);
    first.close();
    hold(leader, false);
    assertEquals(ids(300), leader.await(300));
  }

  @Test
  void aLinkWhoseConnectionsAreRejectedIsRelayedToo() throws Exception {
    TestPeer router = start(ROUTER);
    TestPeer leader = start(LEADER);
    TestPeer relay = start(FOLLOWER);
    deliver(relay, LEADER, leader, 1);
    deliver(router, FOLLOWER, relay, 1);
    proxy(ROUTER, LEADER, leader).close();
    deliver(router, LEADER, leader, 1);
  }

  @Test
  void aTargetThatNoProcessHasMetGetsNoTunnel() throws Exception {
    TestPeer relay = start(FOLLOWER);
    start(LEADER);
    assertFalse(isRelayed(connect(relay), "plan", ROUTER));
  }

  @Test
  void onlyAuthenticatedProcessesOfThePlanGetATunnel() throws Exception {
    usesTls = true;
    TestPeer relay = start(FOLLOWER);
    deliver(relay, LEADER, start(LEADER), 1);
    var tls = credentials(ROUTER).tls().orElseThrow();
    assertFalse(isRelayed(connect(relay), "plan", ROUTER));
    assertFalse(isRelayed(tls.secure(connect(relay), FOLLOWER), "plan", OTHER));
    assertFalse(isRelayed(tls.secure(connect(relay), FOLLOWER), "other", ROUTER));

    Socket tunnel = connect(relay);
    assertTrue(isRelayed(tls.secure(tunnel, FOLLOWER), "plan", ROUTER));
    ByteBuf hello = Unpooled.buffer();
    new Hello("plan", FOLLOWER, LEADER, TestEpochs.of(9, 1), Epoch.NONE, 1).write(hello);
    tunnel.getOutputStream().write(ByteBufUtil.getBytes(hello));
    assertEquals(-1, tunnel.getInputStream().read(), "a tunnel does not lend the relay's identity");
  }

  @Test
  void aProcessRelaysALimitedNumberOfConnections() throws Exception {
    TestPeer relay = start(FOLLOWER);
    deliver(relay, LEADER, start(LEADER), 1);
    Socket first = connect(relay);
    assertTrue(isRelayed(first, "plan", ROUTER));
    for (int i = 1; i < Tunnels.RELAYED_MAX; i++) {
      assertTrue(isRelayed(connect(relay), "plan", ROUTER));
    }
    assertFalse(isRelayed(connect(relay), "plan", ROUTER));
    first.shutdownOutput();
    assertEquals(-1, first.getInputStream().read());
    assertTrue(isRelayed(connect(relay), "plan", ROUTER));
  }

  @Test
  void aProcessOfAnotherDeploymentGetsNoTunnel() throws Exception {
    TestPeer relay = start(FOLLOWER);
    deliver(relay, LEADER, start(LEADER), 1);

    assertFalse(isRelayed(connect(relay), "plan@other", ROUTER));
    assertTrue(isRelayed(connect(relay), "plan@own", ROUTER));
  }

  /** Asks the follower for a tunnel to the leader, and returns whether it echoes the request. */
  private static boolean isRelayed(Socket socket, String plan, String from) throws IOException {
    ByteBuf out = Unpooled.buffer();
    int start = FrameLayout.begin(out, FrameType.RELAY);
    List.of(plan, from, FOLLOWER, LEADER).forEach(text -> WireText.write(out, text));
    FrameLayout.end(out.writeBoolean(false), start);
    byte[] request = ByteBufUtil.getBytes(out);
    socket.getOutputStream().write(request);
    return Arrays.equals(request, socket.getInputStream().readNBytes(request.length));
  }

  private Socket connect(TestPeer to) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), to.port());
    opened.add(socket);
    socket.setSoTimeout((int) TestPeer.SECONDS_MAX * 1_000);
    return socket;
  }

  private TestCredentials credentials(String name) throws IOException {
    return new TestCredentials(
        parent, WireProgram.placement(), name, authority, TestCredentials.DOMAIN);
  }

  private TestPeer start(String name) throws Exception {
    return start(name, Epoch.starting(1, new SplittableRandom(1)));
  }

  private TestPeer start(String name, Epoch epoch) throws Exception {
    TestPeer peer =
        new TestPeer(
            NetworkSettings.of("plan", name, epoch, 0)
                .withSilenceMillisMax(210)
                .withDeployment(Optional.of(new DeploymentId("own")))
                .withTls(usesTls ? credentials(name).tls() : Optional.empty()));
    opened.add(peer);
    ports.put(name, peer.port());
    peer.addresses(to ->
        Optional.ofNullable(ports.get(name + to))
            .or(() -> Optional.ofNullable(ports.get(to)))
            .map(port -> new Address("127.0.0.1", port)));
    return peer;
  }

  private BlackholeProxy proxy(String from, String to, TestPeer receiver) throws IOException {
    BlackholeProxy proxy = new BlackholeProxy(receiver.port());
    opened.add(proxy);
    ports.put(from + to, proxy.port());
    return proxy;
  }

  private static void deliver(TestPeer from, String to, TestPeer receiver, int count)
      throws Exception {
    from.send(to, 1, count, 5_000);
    assertEquals(ids(count), receiver.await(count));
    from.awaitConfirmed(to);
  }

  private static void awaitPath(TestPeer from, String to, boolean relayed) throws Exception {
    from.await(network -> {
      Peer peer = network.peer(to);
      peer.link().keepOpen();
      return peer.link().isOpen() && peer.counters().relayed.get() == (relayed ? 1 : 0);
    });
  }

  private static void hold(TestPeer peer, boolean held) throws Exception {
    peer.run(network -> {
      network.hold(held);
      return true;
    });
  }

  private static List<Long> ids(int count) {
    return LongStream.rangeClosed(1, count).boxed().toList();
  }
}
