package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.acceptor;
import static dev.dedalus.library.PaxosCluster.proposer;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The reads of {@code lib/paxos/reads}, which bypass the log. */
class LogFreeReadsTest {
  private static final int SEEDS = 4;
  private static final Placement KV = LibraryVariant.asWritten("kv");

  private static PaxosCluster storeWithOldValue(Placement placement, long seed) {
    PaxosCluster store = new PaxosCluster(placement, seed);
    assertEquals("stored(1)", store.client(1).call(1, "put", "k", "old"));
    store.rounds(2);
    return store;
  }

  private static long storedAnswers(PaxosCluster store, int replica) {
    return store.rows(replica(replica), "paxos::answered").size();
  }

  @Test
  void aReadIsNotRecordedUnlessItMayHaveAnIdempotencyKey() {
    PaxosCluster store = storeWithOldValue(KV, 0);
    long before = storedAnswers(store, 0);

    assertEquals("found(2, \"old\")", store.client(2).call(2, "get", "k"));
    assertEquals("absent(2)", store.client(3).call(2, "get", "other"));
    assertEquals(before, storedAnswers(store, 0));

    assertEquals("found(1, \"old\")", store.client(4).call(1, "get", "k"));
    assertEquals("stored(2)", store.client(1).call(2, "put", "k", "new"));
    assertEquals("found(1, \"old\")", store.client(4).call(1, "get", "k"), "a retry with a key");
    assertEquals("found(2, \"new\")", store.client(2).call(2, "get", "k"), "any other retry");
  }

  @Test
  void aReadWhoseReplicaIsDownIsAnsweredWithoutARetry() {
    for (int down = 0; down < 3; down++) {
      PaxosCluster store = storeWithOldValue(KV, down);
      store.network().crash(replica(down));

      for (int id = 2; id < 5; id++) {
        assertEquals(
            Optional.of("absent(" + id + ")"), store.client(2).attempt(9, id, "get", "other"));
      }
      store.rounds(3);
      assertEquals(List.of(), store.rows(proposer(store.leads(0) ? 0 : 1), "paxos::queued"));
    }
  }

  @Test
  void aDeposedLeaderServesNoStaleRead() {
    assertFalse(isStaleAtADeposedLeader(mutant("proposer", "k >= q,", "k >= q,")));
  }

  @Test
  void aLeaderThatNeedsNoQuorumIsCaught() {
    assertTrue(
        isStaleAtADeposedLeader(
            mutant("proposer", "quorum(q), k >= q, probing", "k >= 1, probing")));
  }

  /** The old leader keeps one acceptor and one replica, and the other nodes move on. */
  private static boolean isStaleAtADeposedLeader(Placement placement) {
    return LongStream.range(0, SEEDS)
        .anyMatch(seed -> {
          PaxosCluster store = storeWithOldValue(placement, seed);
          int old = store.leads(0) ? 0 : 1;
          List<NodeValue> majority =
              List.of(proposer(1 - old), acceptor(1), acceptor(2), replica(1), replica(2));
          for (NodeValue node : List.of(proposer(old), acceptor(0), replica(0))) {
            store.cut(node, majority, true);
          }
          store.await(() -> store.leads(1 - old), "the other proposer leads");
          store.client(1).via(proposer(1 - old)).submit(2, "put", "k", "new");
          store.await(() -> store.replies().getLast().row().get(0).equals(Value.of(2)), "stored");
          return readsOldValue(store);
        });
  }

  @Test
  void aReplicaThatIsBehindServesNoStaleRead() {
    assertFalse(isStaleAtALaggingReplica(KV));
  }

  @Test
  void aReplicaThatDoesNotWaitIsCaught() {
    assertTrue(
        isStaleAtALaggingReplica(mutant("replica", "at(m), m >= s, caught_up()", "caught_up()")));
  }

  /** Replica 0 misses a write, and cannot fetch it from its peers. */
  private static boolean isStaleAtALaggingReplica(Placement placement) {
    return LongStream.range(0, SEEDS)
        .anyMatch(seed -> {
          PaxosCluster store = storeWithOldValue(placement, seed);
          NodeValue leader = proposer(store.leads(0) ? 0 : 1);
          store.cut(replica(0), List.of(replica(1), replica(2)), true);
          store.network().lose(leader, replica(0));
          assertEquals("stored(2)", store.client(1).call(2, "put", "k", "new"));
          store.network().heal(leader, replica(0));
          return readsOldValue(store);
        });
  }

  private static boolean readsOldValue(PaxosCluster store) {
    for (int client = 2; client < 8; client++) {
      if (store.client(client).call(2, "get", "k").contains("old")) {
        return true;
      }
    }
    return false;
  }

  /**
   * A simulated minute passes in every round. These variants propose no command then, because a
   * read would wait for it, which would hide a mistake.
   */
  private static Placement mutant(String component, String before, String after) {
    return LibraryVariant.check(
        ProgramLibrary.text("kv").orElseThrow(),
        Map.of(),
        Map.of(
            "lib/paxos/reads/" + component + ".ded",
            Map.of(before, after),
            "lib/paxos/proposer.ded",
            Map.of(":- minute(b), leads(b),", ":- minute(b), !leads(b),")));
  }
}
