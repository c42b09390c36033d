package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.transport.address.AddressBook.Address;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node reports its WAL position to its peers, and hears it back when it starts again. */
class WitnessesIT {
  private final Map<String, Address> addresses = new ConcurrentHashMap<>();
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);

  /** A disk at a fixed offset, which is invalid if a peer remembers a higher one. */
  private static final class FixedStorage implements LocalStorage {
    private final PeerPositions positions = new PeerPositions(Map.of());
    private final WalPosition position;
    private final Set<String> witnesses;
    private volatile boolean fenced;
    private volatile boolean awaitsSource;

    private FixedStorage(long offset) {
      this(offset, Set.of("witness"));
    }

    private FixedStorage(long offset, Set<String> witnesses) {
      this.position = new WalPosition(1, 1, offset, 0);
      this.witnesses = witnesses;
    }

    @Override
    public PeerPositions positions() {
      return positions;
    }

    @Override
    public Set<String> witnesses() {
      return witnesses;
    }

    @Override
    public boolean needsCheck() {
      return true;
    }

    @Override
    public WalPosition position() {
      return position;
    }

    @Override
    public void check(String peer, WalPosition remembered) {
      fenced |= remembered.offset() > position.offset();
    }

    @Override
    public boolean awaitsSource() {
      return awaitsSource;
    }

    @Override
    public void reported(String peer, DataState state) {
      awaitsSource = state != DataState.READY;
    }

    @Override
    public boolean isFenced() {
      return fenced;
    }
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  @Test
  void nodeThatReturnsBehindIsFencedBeforeItSends() throws Exception {
    TestPeer witness = start("witness", Epoch.starting(1, random), LocalStorage.none());
    TestPeer before = start("node", Epoch.starting(1, random), new FixedStorage(7));
    before.awaitResumed();
    before.send("witness", 1, 1, 0);
    assertEquals(List.of(1L), witness.await(1));
    assertEquals(Optional.of(7L), remembered(witness));

    FixedStorage older = new FixedStorage(6);
    TestPeer after = new TestPeer(settings("node", Epoch.starting(2, random)), older);
    opened.add(after);
    after.send("witness", 2, 2, 0);
    assertTrue(after.run(PeerNetwork::isBlocked));
    after.addresses(name -> Optional.ofNullable(addresses.get(name)));
    after.await(network -> network.peer("witness").link().isOpen());
    assertTrue(older.isFenced());
    assertTrue(after.run(PeerNetwork::isBlocked));
    long sent = after.run(network -> network.peer("witness").counters().bytesSent.get());
    assertEquals(0, sent);
    assertEquals(Optional.of(7L), remembered(witness));
  }

  @Test
  void silentWitnessDelaysTheStartForALimitedTime() throws Exception {
    ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    opened.add(silent);
    addresses.put("witness", new Address("127.0.0.1", silent.getLocalPort()));
    TestPeer node = start("node", Epoch.starting(1, random), new FixedStorage(7));
    node.awaitResumed();
    assertFalse(node.run(PeerNetwork::isCheckingPosition));
  }

  @Test
  void witnessThatWasDownAtTheStartIsAskedLater() throws Exception {
    FixedStorage older = new FixedStorage(6);
    TestPeer node = start("node", Epoch.starting(1, random), older);
    node.awaitResumed();
    LocalStorage memory = LocalStorage.none();
    memory.positions().remember("node", new WalPosition(1, 1, 7, 0));
    start("witness", Epoch.starting(1, random), memory);
    node.await(network -> older.isFenced() && network.isBlocked());
  }

  @Test
  void restartedWitnessLearnsThePositionWithoutAMessage() throws Exception {
    TestPeer first = start("witness", Epoch.starting(1, random), LocalStorage.none());
    start("node", Epoch.starting(1, random), new FixedStorage(7));
    awaitPosition(first);
    first.close();
    TestPeer second = start("witness", Epoch.starting(2, random), LocalStorage.none());
    awaitPosition(second);
    assertEquals(Optional.of(7L), remembered(second));
  }

  @Test
  void witnessThatAnswersFirstLearnsThePositionWhenTheWaitEnds() throws Exception {
    TestPeer witness = start("witness", Epoch.starting(1, random), LocalStorage.none());
    ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    opened.add(silent);
    addresses.put("silent", new Address("127.0.0.1", silent.getLocalPort()));
    start("node", Epoch.starting(1, random), new FixedStorage(7, Set.of("witness", "silent")));
    awaitPosition(witness);
    assertEquals(Optional.of(7L), remembered(witness));
  }

  private static void awaitPosition(TestPeer witness) throws Exception {
    witness.await(network -> network.storage().positions().recall("node").isPresent());
  }

  private static Optional<Long> remembered(TestPeer witness) throws Exception {
    return witness.run(
        network -> network.storage().positions().recall("node").map(WalPosition::offset));
  }

  private static NetworkSettings settings(String name, Epoch epoch) {
    return NetworkSettings.of("plan", name, epoch, 0);
  }

  private TestPeer start(String name, Epoch epoch, LocalStorage storage) throws Exception {
    TestPeer peer = new TestPeer(settings(name, epoch), storage);
    opened.add(peer);
    addresses.put(name, new Address("127.0.0.1", peer.port()));
    peer.addresses(other -> Optional.ofNullable(addresses.get(other)));
    return peer;
  }
}
