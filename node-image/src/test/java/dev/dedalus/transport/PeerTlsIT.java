package dev.dedalus.transport;

import static dev.dedalus.admin.health.PeerTlsMode.ACCEPT;
import static dev.dedalus.admin.health.PeerTlsMode.REQUIRE;
import static dev.dedalus.admin.health.PeerTlsMode.SPEAK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.address.AddressBook.Address;
import dev.dedalus.transport.tls.ConnectionGuard;
import dev.dedalus.transport.tls.TestCredentials;
import dev.dedalus.value.Row;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Networks with mutual TLS, on loopback. */
class PeerTlsIT {
  private static final String A = "alpha-0-0";
  private static final String B = "beta-0-0";
  private static final String ROUTER = "router-0";
  private static final int BURST = 100;

  private final TestAuthority authority = TestAuthority.create("ca");
  private final Map<String, Address> addresses = new ConcurrentHashMap<>();
  private final AddressBook book = name -> Optional.ofNullable(addresses.get(name));
  private final List<AutoCloseable> opened = new ArrayList<>();
  @TempDir Path parent;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private TestCredentials credentials(String process) throws IOException {
    return credentials(process, authority, TestCredentials.DOMAIN);
  }

  private TestCredentials credentials(String process, TestAuthority issuer, String domain)
      throws IOException {
    return new TestCredentials(parent, WireProgram.placement(), process, issuer, domain);
  }

  private TestPeer start(String name, TestCredentials credentials) throws Exception {
    return start(TestPeer.settings(name).withTls(credentials.tls()));
  }

  private TestPeer start(NetworkSettings settings) throws Exception {
    TestPeer peer = new TestPeer(settings);
    opened.add(peer);
    addresses.put(settings.self(), new Address("127.0.0.1", peer.port()));
    peer.addresses(book);
    return peer;
  }

  private Socket connect(TestPeer to) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), to.port());
    opened.add(socket);
    socket.setSoTimeout((int) Duration.ofSeconds(TestPeer.SECONDS_MAX).toMillis());
    return socket;
  }

  private static List<Long> ids(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  /** Two processes that send each other numbered messages. */
  private final class Pair {
    final TestCredentials ofA = credentials(A);
    final TestCredentials ofB = credentials(B);
    final TestPeer a = start(A, ofA);
    final TestPeer b = start(B, ofB);
    long sent;
    long received;

    Pair() throws Exception {}

    void send() throws Exception {
      a.send(B, sent + 1, sent + BURST, 1_000);
      b.send(A, sent + 1, sent + BURST, 1_000);
      sent += BURST;
    }

    /** Checks that everything sent so far arrives once and in order. */
    void receive() throws Exception {
      assertEquals(ids(received + 1, sent), b.await((int) (sent - received)));
      assertEquals(ids(received + 1, sent), a.await((int) (sent - received)));
      received = sent;
      a.awaitConfirmed(B);
      b.awaitConfirmed(A);
      assertEquals(0, a.unexpected() + b.unexpected());
    }

    /** Makes a change while messages are both unread and unsent. */
    void during(Change change) throws Exception {
      send();
      hold(true);
      send();
      change.apply();
      send();
      hold(false);
      receive();
    }

    void hold(boolean held) throws Exception {
      PeerTlsIT.hold(a, held);
      PeerTlsIT.hold(b, held);
    }

    void switchTo(PeerTlsMode mode, int plaintextConnections) throws Exception {
      during(() -> ofA.mode(mode));
      during(() -> ofB.mode(mode));
      a.await(_ -> ofA.status().plaintextConnections() == plaintextConnections);
      b.await(_ -> ofB.status().plaintextConnections() == plaintextConnections);
    }
  }

  private interface Change {
    void apply() throws Exception;
  }

  private static void hold(TestPeer peer, boolean held) throws Exception {
    peer.run(network -> {
      network.hold(held);
      return true;
    });
  }

  @Test
  void modeSwitchesInBothDirectionsLoseAndDuplicateNothing() throws Exception {
    Pair pair = new Pair();
    pair.ofA.mode(ACCEPT);
    pair.ofB.mode(ACCEPT);
    pair.switchTo(ACCEPT, 2);
    pair.switchTo(SPEAK, 0);
    pair.switchTo(REQUIRE, 0);
    pair.switchTo(SPEAK, 0);
    pair.switchTo(ACCEPT, 2);
    assertFalse(pair.ofA.hasLogged("does not speak TLS"));
  }

  @Test
  void aProcessWithoutTlsTalksToAcceptButNotToRequire() throws Exception {
    TestCredentials ofB = credentials(B).mode(ACCEPT);
    TestPeer b = start(B, ofB);
    TestPeer a = start(TestPeer.settings(A));
    a.send(B, 1, 1, 10);
    b.send(A, 1, 1, 10);
    assertEquals(ids(1, 1), b.await(1));
    assertEquals(ids(1, 1), a.await(1));

    ofB.mode(REQUIRE);
    b.await(_ -> ofB.status().plaintextConnections() == 0);
    a.send(B, 2, 2, 10);
    b.await(_ -> ofB.hasLogged("does not speak TLS, and the mode is require"));
    assertEquals(0, b.unexpected());
  }

  @Test
  void plaintextGetsNoByteInModeRequire() throws Exception {
    Socket socket = connect(start(B, credentials(B)));
    ByteBuf hello = Unpooled.buffer();
    new Hello("guess", A, B, TestEpochs.of(1, 1), Epoch.NONE, 1).write(hello);
    socket.getOutputStream().write(ByteBufUtil.getBytes(hello));
    assertEquals(-1, socket.getInputStream().read());
  }

  @Test
  void theAuthorityIsReplacedUnderTraffic() throws Exception {
    Pair pair = new Pair();
    TestAuthority next = TestAuthority.create("ca");
    pair.during(() -> pair.ofA.trust(authority, next));
    pair.during(() -> pair.ofB.trust(authority, next));
    pair.during(() -> pair.ofA.present(next.issue(pair.ofA.name())));
    pair.during(() -> pair.ofB.present(next.issue(pair.ofB.name())));
    pair.during(() -> pair.ofA.trust(next));
    pair.during(() -> pair.ofB.trust(next));
    assertEquals(1, pair.ofB.status().authorities().size());
    assertTrue(pair.ofA.hasLogged("closing the connection with " + B));
  }

  @Test
  void aConnectionIsClosedWhenItsAuthorityIsRemoved() throws Exception {
    TestAuthority other = TestAuthority.create("other");
    TestCredentials ofB = credentials(B).trust(authority, other);
    TestPeer b = start(B, ofB);
    TestCredentials ofA = credentials(A, other, TestCredentials.DOMAIN).trust(authority, other);
    TestPeer a = start(A, ofA);
    a.send(B, 1, 1, 10);
    assertEquals(ids(1, 1), b.await(1));

    ofB.trust(authority);
    a.await(network -> !network.peer(B).link().isOpen());
    a.send(B, 2, 2, 10);
    b.await(_ -> ofB.hasLogged("failed: the certificate is not issued by a trusted CA"));
    assertEquals(0, b.unexpected());
  }

  @Test
  void trafficOutlivesRenewedCertificatesAndResumesAfterALateRenewal() throws Exception {
    Pair pair = new Pair();
    Instant time = pair.ofA.now();
    for (int renewal = 0; renewal < 3; renewal++) {
      Instant now = time.plusSeconds(80L * renewal);
      pair.during(() -> {
        for (TestCredentials own : List.of(pair.ofA, pair.ofB)) {
          own.clock(now).present(authority.issue(now, now.plusSeconds(120), own.name()));
        }
      });
      if (renewal == 0) {
        pair.a.run(network -> reconnect(network, B));
        pair.b.run(network -> reconnect(network, A));
        pair.during(() -> {});
      }
    }
    assertTrue(
        pair.ofA.hasLogged("closing the connection with " + B + ": the certificate expired"));

    Instant late = time.plusSeconds(3_600);
    pair.ofA.clock(late);
    pair.ofB.clock(late);
    pair.send();
    pair.a.await(_ -> pair.ofA.hasLogged("TLS with " + B + " failed: the certificate expired"));
    assertTrue(pair.ofA.hasLogged("peers reject this process until tls.crt is replaced"));
    assertEquals(0, pair.b.unexpected());
    for (TestCredentials own : List.of(pair.ofA, pair.ofB)) {
      own.present(authority.issue(late, late.plusSeconds(120), own.name()));
    }
    pair.receive();
  }

  private static boolean reconnect(PeerNetwork network, String peer) {
    network.peer(peer).link().reconnect();
    return true;
  }

  @Test
  void aPeerWithASlowerClockAcceptsANewCertificate() throws Exception {
    Pair pair = new Pair();
    Instant now = pair.ofA.now();
    pair.ofA.present(authority.issue(now, now.plusSeconds(600), pair.ofA.name()));
    pair.ofB.clock(now.minusSeconds(240));
    pair.during(() -> {});
  }

  @Test
  void aCertificateCannotClaimAnotherName() throws Exception {
    TestCredentials ofB = credentials(B);
    TestPeer b = start(B, ofB);
    for (String holder : List.of(ROUTER, "alpha-1-0")) {
      TestCredentials held = credentials(holder);
      try (TestPeer impostor =
          start(NetworkSettings.of("guess", A, TestEpochs.of(99, 1), 0).withTls(held.tls()))) {
        impostor.send(B, 666, 666, 10);
        assertEquals(
            B + " refuses the connection: the certificate does not have the sender's name",
            impostor.awaitLog());
        assertTrue(ofB.hasLogged("but this one is for [" + held.name() + "]"));
      }
    }
    // The later epoch of the impostors has not superseded the real node.
    start(A, credentials(A)).send(B, 1, 1, 10);
    assertEquals(ids(1, 1), b.await(1));
  }

  @Test
  void aRouterSendsRequestsAndQueriesButNoMessagesOfNodes() throws Exception {
    Epoch epoch = Epoch.starting(1, new SplittableRandom(1));
    TestPeer b = start(NetworkSettings.of("plan", B, epoch, 0).withTls(credentials(B).tls()));
    TestPeer router = start(ROUTER, credentials(ROUTER));
    router.send(B, 1, 1, 10);
    assertEquals(ids(1, 1), b.await(1));
    router.query(B, 7, QuotaQuery.Outcome.SENT);
    assertEquals(7, router.awaitGrant().orElseThrow().settled());
    router.run(network -> {
      network.send(B, network.relations().number("ping"), null, Row.of());
      network.flush();
      return true;
    });
    assertEquals("malformed frame from router-0: routers do not send ping", b.awaitLog());
  }

  @Test
  void aRepairNeedsTheCertificateOfTheNodeThatAsks() throws Exception {
    start(B, credentials(B));
    TestCredentials ofRouter = credentials(ROUTER);
    for (String claimed : List.of(A, ROUTER)) {
      RepairRequest request = new RepairRequest("plan", claimed, B, RepairRequest.Action.COPY);
      try (RepairInput in =
          RepairInput.open(book, request, Optional.empty(), Optional.empty(), ofRouter.tls())) {
        assertEquals(
            "the sender may not ask for a repair",
            assertThrows(IOException.class, in::read).getMessage());
      }
    }
  }

  /** The server is another node, and then the same node of another protocol with the same CA. */
  @Test
  void theDiallerChecksTheServersNameBeforeItSendsAnything() throws Exception {
    for (TestCredentials held :
        List.of(credentials("beta-1-0"), credentials(B, authority, "other.dedalus.internal"))) {
      TestCredentials ofA = credentials(A);
      try (TestPeer server = start(B, held);
          TestPeer a = start(A, ofA)) {
        a.send(B, 1, 1, 10);
        String mismatch = "but this one is for [" + held.name() + "]";
        a.await(_ -> ofA.hasLogged(mismatch));
        RepairRequest request = new RepairRequest("plan", A, B, RepairRequest.Action.COPY);
        IOException refused =
            assertThrows(
                IOException.class,
                () ->
                    RepairInput.open(book, request, Optional.empty(), Optional.empty(), ofA.tls()));
        assertTrue(String.valueOf(refused.getMessage()).contains(mismatch));
        assertEquals(Epoch.NONE, server.run(network -> network.peer(A).epoch()));
        assertEquals(0, server.counters().connectionsRefused());
      }
    }
  }

  @Test
  void theHostNameOfAnAddressDoesNotMatter() throws Exception {
    TestPeer b = start(B, credentials(B));
    addresses.put(B, new Address("localhost", b.port()));
    start(A, credentials(A)).send(B, 1, 1, 10);
    assertEquals(ids(1, 1), b.await(1));
  }

  @Test
  void silentConnectionsAreEvictedAndDoNotKeepPeersOut() throws Exception {
    TestCredentials ofB = credentials(B);
    TestPeer b = start(B, ofB);
    Socket oldest = connect(b);
    for (int i = 1; i < ConnectionGuard.HANDSHAKES_MAX; i++) {
      connect(b);
    }
    start(A, credentials(A)).send(B, 1, 1, 10);
    assertEquals(ids(1, 1), b.await(1));
    assertTrue(ofB.hasLogged("too many TLS handshakes"));
    assertEquals(-1, oldest.getInputStream().read());
  }

  @Test
  @Tag("slow-storage")
  void aStalledHandshakeTimesOut() throws Exception {
    TestCredentials ofB = credentials(B);
    TestPeer b = start(B, ofB);
    connect(b).getOutputStream().write(0x16);
    b.await(_ -> ofB.hasLogged("timed out"));
  }

  @Test
  @Tag("slow-storage")
  void connectionsThatAreCutInHandshakesAndRecordsLoseNothing() throws Exception {
    TestPeer b = start(B, credentials(B));
    CuttingProxy proxy = new CuttingProxy(b.port(), List.of(100, 700, 30_000, 300_000));
    opened.add(proxy);
    addresses.put(B, new Address("127.0.0.1", proxy.port()));
    start(A, credentials(A)).send(B, 1, 1_000, 1_000);
    assertEquals(ids(1, 1_000), b.await(1_000));
    assertEquals(4, proxy.cuts());
  }

  /** The sender has more than the sockets hold, in frames from tiny to nearly the largest. */
  @Test
  void backpressureReachesTheSenderAndTheOutboxIsFreedAfterwards() throws Exception {
    TestPeer b = start(B, credentials(B));
    TestPeer a = start(A, credentials(A));
    a.send(B, 1, 1, 10);
    assertEquals(ids(1, 1), b.await(1));
    hold(b, true);
    for (int id = 2; id < 62; id++) {
      a.send(B, id, id, id % 20 == 0 ? 4_000_000 : id * id);
    }
    boolean waiting = a.run(network -> network.peer(B).outbox().hasWaiting());
    assertTrue(waiting);
    hold(b, false);
    assertEquals(ids(2, 61), b.await(60));
    a.awaitConfirmed(B);
    assertEquals(0L, (long) a.run(network -> network.peer(B).outbox().bytes()));
  }

  @Test
  void aShutdownDeliversTheLastMessages() throws Exception {
    Pair pair = new Pair();
    pair.during(() -> {});
    pair.a.send(B, 1_001, 1_010, 100);
    pair.a.run(PeerNetwork::settle).join();
    pair.a.close();
    assertEquals(ids(1_001, 1_010), pair.b.await(10));
  }
}
