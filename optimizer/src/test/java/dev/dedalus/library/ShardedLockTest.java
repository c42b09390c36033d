package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.acceptor;
import static dev.dedalus.library.PaxosCluster.proposer;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tokens and leases of {@code sharded-lock}. A round is one second for the leader's clock. */
class ShardedLockTest {
  private static final Placement LOCKS = LibraryVariant.asWritten("sharded-lock");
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
    PaxosCluster group = new PaxosCluster(LOCKS, 0);
    long first = token(call(group, "acquire", OWN, FOREVER));
    call(group, "release", OWN, first);
    call(group, "acquire", FOREIGN, FOREVER);
    group.network().freeze(replica(1), true);
    assertEquals("busy(4)", call(group, "acquire", FOREIGN, FOREVER));

    group.split(CHILD);
    group.awaitReady();

    assertEquals(group.rows(replica(0), "counter"), group.rows(replica(1), "counter"));
    assertTrue(token(call(group, "acquire", OWN, FOREVER)) > first);
  }

  @Test
  @Tag("slow-simulation")
  void tokensRiseAfterTheRowIsForgottenAndAfterARestore() {
    PaxosCluster group = new PaxosCluster(LOCKS, 0);
    PaxosCluster restored = new PaxosCluster(LOCKS, 0);
    restored.split(CHILD);
    long first = token(call(group, "acquire", OWN, 1));
    group.await(() -> group.rows(replica(0), "leases").isEmpty(), "the expired lock is forgotten");

    assertTrue(token(call(group, "acquire", OWN, 1)) > first);
    assertTrue(token(call(restored, "acquire", OWN, 1)) > first + 1);
  }

  @Test
  @Tag("slow-simulation")
  void aLeaseOutlastsASplitAndATransferAndThenExpires() {
    PaxosCluster group = new PaxosCluster(LOCKS, 0);
    group.rounds(6);
    long first = token(call(group, "acquire", OWN, 20));
    long start = seconds(group);

    group.split(CHILD);
    assertEquals(start, seconds(group));
    group.awaitReady();
    group.replaceDisk(replica(0));
    group.awaitReady();
    group.network().crash(replica(1));
    group.network().crash(replica(2));

    assertTrue(call(group, "acquire", OWN, 1).startsWith("busy"));
    group.await(() -> seconds(group) > start + 20, "the lease ends");
    assertTrue(token(call(group, "acquire", OWN, 1)) > first);
  }

  /**
   * The old leader is cut off together with one acceptor. Its seconds get slots that the new leader
   * does not reach, so the next election finds them.
   */
  @Test
  @Tag("slow-simulation")
  void theSecondsOfADeposedLeaderDoNotShortenLeases() {
    PaxosCluster shard = new PaxosCluster(LOCKS, CHILD, 0);
    List<NodeValue> majority =
        List.of(proposer(0), acceptor(1), acceptor(2), replica(0), replica(1), replica(2));
    shard.cut(proposer(1), majority, true);
    shard.cut(acceptor(0), majority, true);
    for (int client = 2; client < 90; client++) {
      shard.client(client).via(proposer(1)).submit(1, "release", OWN, 0);
    }
    shard.rounds(14);
    shard.cut(acceptor(0), majority, false);
    shard.network().crash(acceptor(2));
    shard.network().crash(proposer(0));
    shard.network().crash(proposer(1));
    shard.network().start(proposer(0));
    long before = seconds(shard);
    long slot = shard.number(replica(0), "paxos::at");

    shard.await(
        () -> shard.number(replica(0), "paxos::at") > slot + 70, "the old commands are decided");
    shard.rounds(1);

    assertTrue(seconds(shard) - before <= 3, (seconds(shard) - before) + " seconds have passed");
  }

  private String call(PaxosCluster group, String request, Object... columns) {
    return group.client(1).call(++id, request, columns);
  }

  private static long seconds(PaxosCluster group) {
    Value.TupleValue clock = (Value.TupleValue) group.rows(replica(0), "clock").getFirst().get(0);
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
