package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.node.flow.ArrivalThrottle;
import dev.dedalus.node.flow.PacedTransport;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits on a node's deferred messages and queued arrivals, between real peers. */
@Timeout(60)
class NodeFlowIT {
  private static final int MESSAGES = 40;
  private static final List<Long> ALL = LongStream.range(0, MESSAGES).boxed().toList();
  private static final Value PAYLOAD = Value.BytesValue.wrap(new byte[300_000]);

  private final AtomicLong nanos = new AtomicLong();
  private final TestPeer node =
      new TestPeer(
          TestPeer.settings("node")
              .withSiblings(Set.of("sibling"))
              .withUnconfirmedBytesMax(2_000_000));
  private final TestPeer other = TestPeer.named("other");
  private final TestPeer sibling = TestPeer.named("sibling");
  private final PacedTransport paced =
      node.run(
          network -> new PacedTransport(network, node.loop(), () -> {}, nanos::get, 3_000_000));

  NodeFlowIT() throws Exception {
    Map<String, TestPeer> all = Map.of("node", node, "other", other, "sibling", sibling);
    for (TestPeer peer : all.values()) {
      peer.addresses(name ->
          Optional.ofNullable(all.get(name))
              .map(found -> new AddressBook.Address("127.0.0.1", found.port())));
    }
  }

  @AfterEach
  void closeAll() {
    List.of(node, other, sibling).forEach(TestPeer::close);
  }

  @Test
  void aBurstWaitsForItsFsyncAndThenArrivesInOrder() throws Exception {
    node.send("other", 0, 0, 1);
    other.await(1);
    long sent = node.run(network -> network.peer("other").counters().bytesSent.get());
    on(node, _ -> paced.withhold());
    send("other", MESSAGES);
    assertTrue(drainAfter(2));
    assertEquals(
        sent, (long) node.run(network -> network.peer("other").counters().bytesSent.get()));

    on(node, _ -> paced.flush());
    drainAll("other");
    assertEquals(ALL, other.await(MESSAGES));
    assertFalse(drainAfter(0));
  }

  @Test
  void aFrozenPeerBlocksTheNodeForOneSecond() throws Exception {
    on(other, network -> network.hold(true));
    send("other", MESSAGES);
    assertTrue(drainAfter(1));
    assertFalse(drainAfter(1));
    assertEquals(MESSAGES, lost("other"));
  }

  @Test
  void messagesWithinTheLimitWaitForOneMinute() throws Exception {
    on(other, network -> network.hold(true));
    send("other", 10);
    assertFalse(drainAfter(60));
    assertEquals(0, lost("other"));
    assertFalse(drainAfter(1));
    assertEquals(10, lost("other"));
  }

  @Test
  void aFrozenSiblingLosesNothing() throws Exception {
    on(sibling, network -> network.hold(true));
    send("sibling", MESSAGES);
    assertTrue(drainAfter(100));
    on(sibling, network -> network.hold(false));
    drainAll("sibling");
    assertEquals(ALL, sibling.await(MESSAGES));
  }

  @Test
  void aFullQueuePausesItsSendersExceptASiblingThatTheNodeNeeds() throws Exception {
    FullQueue queue = new FullQueue();
    on(
        node,
        network -> {
          ArrivalThrottle throttle = new ArrivalThrottle(network, node.loop(), () -> queue);
          throttle.arriving("other");
          throttle.arriving("sibling");
          assertFalse(network.mayRead(network.peer("sibling")));
        });
    other.send("node", 1, 1, 1);
    sibling.send("node", 2, 2, 1);
    queue.needsSiblings = true;
    assertEquals(List.of(2L), node.await(1));
    queue.full = false;
    assertEquals(List.of(1L), node.await(1));
  }

  private static final class FullQueue implements ArrivalThrottle.Arrivals {
    volatile boolean full = true;
    volatile boolean needsSiblings;

    @Override
    public boolean isFull() {
      return full;
    }

    @Override
    public boolean dependsOnSiblings() {
      return needsSiblings;
    }
  }

  private void send(String to, int count) throws Exception {
    on(
        node,
        network -> {
          for (int id = 0; id < count; id++) {
            paced.send(
                to,
                network.relations().number("put"),
                null,
                Row.of(ClientValue.NOBODY, Value.of(id), PAYLOAD));
          }
          paced.drain();
        });
  }

  /** Advances the clock, and returns whether the node is then blocked. */
  private boolean drainAfter(int seconds) throws Exception {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    on(node, _ -> paced.drain());
    return node.run(_ -> paced.isBlocked());
  }

  private void drainAll(String to) throws Exception {
    node.await(network -> {
      paced.drain();
      return network.peer(to).outbox().isEmpty();
    });
  }

  private long lost(String to) throws Exception {
    return node.run(network -> network.peer(to).counters().messagesLost.get());
  }

  private static void on(TestPeer peer, Consumer<PeerNetwork> action) throws Exception {
    peer.run(network -> {
      action.accept(network);
      return true;
    });
  }
}
