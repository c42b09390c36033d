package dev.dedalus.library;

import static dev.dedalus.library.ReplicaGroup.acceptor;
import static dev.dedalus.library.ReplicaGroup.proposer;
import static dev.dedalus.library.ReplicaGroup.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tokens and leases of {@code sharded-lock}. A round is one second for the leader's clock. */
class ShardedLockTest {
  private static final Placement LOCKS = SimulatedService.asWritten("sharded-lock");
  private static final Shard CHILD = new Shard(1, 2);
  private static final String OWN = lock(true);
  private static final String FOREIGN = lock(false);
  private static final int FOREVER = 1_000_000;

  private int id;

  /**
   * Replica 0 finds the foreign lock busy before the split. Replica 1 executes the same command
   * after the split, and finds the lock free.
   */
  @Test
  void replicasGrantTheSameTokenAfterTheyDisagreedOnAForeignLock() {
    ReplicaGroup parent = new ReplicaGroup(LOCKS, 0);
    long first = token(call(parent, "acquire", OWN, FOREVER));
    call(parent, "release", OWN, first);
    call(parent, "acquire", FOREIGN, FOREVER);
    parent.network().freeze(replica(1), true);
    assertEquals("busy(4)", call(parent, "acquire", FOREIGN, FOREVER));

    ReplicaGroup child = parent.split(CHILD, 0);
    child.awaitReady();

    assertEquals(child.rows(0, "counter"), child.rows(1, "counter"));
    assertTrue(token(call(child, "acquire", OWN, FOREVER)) > first);
  }

  @Test
  @Tag("slow-simulation")
  void tokensRiseAfterTheRowIsForgottenAndAfterARestore() {
    ReplicaGroup parent = new ReplicaGroup(LOCKS, 0);
    ReplicaGroup restored = parent.split(CHILD, 0);
    long first = token(call(parent, "acquire", OWN, 1));
    parent.await(() -> parent.rows(0, "leases").isEmpty(), "the expired lock is forgotten");

    assertTrue(token(call(parent, "acquire", OWN, 1)) > first);
    assertTrue(token(call(restored, "acquire", OWN, 1)) > first + 1);
  }

  @Test
  @Tag("slow-simulation")
  void aLeaseOutlastsASplitAndATransferAndThenExpires() {
    ReplicaGroup parent = new ReplicaGroup(LOCKS, 0);
    parent.rounds(6);
    long first = token(call(parent, "acquire", OWN, 20));
    long start = seconds(parent);

    ReplicaGroup child = parent.split(CHILD, 0);
    assertEquals(start, seconds(child));
    child.awaitReady();
    child.network().wipe(replica(0));
    child.network().start(replica(0));
    child.awaitReady();
    child.network().crash(replica(1));

    assertTrue(call(child, "acquire", OWN, 1).startsWith("busy"));
    child.await(() -> seconds(child) > start + 20, "the lease ends");
    assertTrue(token(call(child, "acquire", OWN, 1)) > first);
  }

  /**
   * The old leader is cut off together with one acceptor. Its seconds get slots that the new leader
   * does not reach, so the next election finds them.
   */
  @Test
  @Tag("slow-simulation")
  void theSecondsOfADeposedLeaderDoNotShortenLeases() {
    ReplicaGroup shard = new ReplicaGroup(LOCKS, CHILD, 0);
    List<NodeValue> majority =
        List.of(proposer(0), acceptor(1), acceptor(2), replica(0), replica(1));
    shard.cut(proposer(1), majority, true);
    shard.cut(acceptor(0), majority, true);
    for (int client = 2; client < 90; client++) {
      List<Value> release = SimulatedService.values(1, 1, OWN, 0);
      shard.network().submit(new ClientValue(0, client), "release", release, proposer(1));
    }
    shard.rounds(14);
    shard.cut(acceptor(0), majority, false);
    shard.network().crash(acceptor(2));
    shard.network().crash(proposer(0));
    shard.network().crash(proposer(1));
    shard.network().start(proposer(0));
    long before = seconds(shard);
    long slot = shard.number(0, "paxos::at");

    shard.await(() -> shard.number(0, "paxos::at") > slot + 70, "the old commands are decided");
    shard.rounds(1);

    assertTrue(seconds(shard) - before <= 3, (seconds(shard) - before) + " seconds have passed");
  }

  private String call(ReplicaGroup group, String request, Object... columns) {
    return group.call(1, ++id, request, columns);
  }

  private static long seconds(ReplicaGroup group) {
    Value.TupleValue clock = (Value.TupleValue) group.rows(0, "clock").getFirst().get(0);
    return ((Value.IntValue) clock.elements().getFirst()).value();
  }

  private static long token(String reply) {
    assertTrue(reply.startsWith("acquired"), reply);
    return Long.parseLong(reply.replaceAll(".*, |\\)", ""));
  }

  private static String lock(boolean isOwn) {
    return IntStream.range(0, 100)
        .mapToObj(i -> "lock" + i)
        .filter(name -> CHILD.owns(Value.of(name)) == isOwn)
        .findFirst()
        .orElseThrow();
  }
}
