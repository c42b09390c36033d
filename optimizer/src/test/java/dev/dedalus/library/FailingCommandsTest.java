package dev.dedalus.library;

import static dev.dedalus.faults.FaultyCluster.process;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.value.Value.ClientValue;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands whose execution fails on some or all replicas, and reused idempotency keys. */
class FailingCommandsTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 8).withQuickCount(1);

  /** The client whose put cannot be executed. */
  private static final int SENDER = 7;

  private static final String FAILED = "client::reject(1, \"failed\"";
  private static final String REUSED = "client::reject(1, \"key-reused\"";

  @Test
  void aCommandThatFailsEverywhereIsSkipped() {
    for (long seed : SEEDS.quick()) {
      isSkipped(1, seed);
    }
  }

  @Test
  void aLogFreeReadThatFailsEverywhereIsSkipped() {
    for (long seed : SEEDS.quick()) {
      aReadIsSkipped(1, seed);
    }
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      for (long seed : seeds) {
        int f = 1 + (int) (seed & 1);
        isSkipped(f, seed);
        aReadIsSkipped(f, seed);
        aLocalFailureIsRepairedFromAPeer(f, seed);
        isNotSkippedWhileAReplicaIsDown(f, seed);
        anEmptyReplicaCannotVouch(f, seed);
        anEmptyReplicaKeepsItsFormerPromise(seed);
      }
    }
  }

  private static void isSkipped(int f, long seed) {
    PaxosCluster store = store(f, seed);
    store.failSteps("replica", (_, send) -> isPoison(send));
    store.client(2).submit(1, "put", "before", "v");

    assertTrue(poison(store).startsWith(FAILED));

    assertEquals("stored(1)", store.client(3).call(1, "put", "after", "v"));
    assertEquals("absent(2)", store.client(3).call(2, "get", "poison"));
    store.awaitReady();
    int failures = store.failedSteps();
    store.replaceDisk(replica(1));
    store.awaitReady();
    assertTrue(poison(store).startsWith(FAILED), "a retry gets the same error");
    assertEquals(failures, store.failedSteps(), "the retry is not executed");
    store.assertAgreement("replica", "data");
  }

  /**
   * The read first fails outside the log. The leader then gives it a slot, where it fails again.
   */
  private static void aReadIsSkipped(int f, long seed) {
    PaxosCluster store = store(f, seed);
    assertEquals("stored(1)", store.client(2).call(1, "put", "poison", "v"));
    store.rounds(2);
    store.failSteps("replica", (_, send) -> send.relation().equals("found"));
    String reply = store.client(SENDER).call(2, "get", "poison");
    assertTrue(reply.startsWith("client::reject(2, \"failed\""), reply);
    assertTrue(store.sent("paxos::lookup").size() > 0, "the read bypassed the log at first");
    assertEquals("stored(2)", store.client(2).call(2, "put", "after", "v"));
    store.awaitReady();
    store.assertAgreement("replica", "data");
  }

  private static void aLocalFailureIsRepairedFromAPeer(int f, long seed) {
    PaxosCluster store = store(f, seed);
    store.network().freeze(replica(1), true);
    assertEquals("stored(1)", poison(store));
    int slot = (int) store.number(replica(0), "paxos::at");
    store.failSteps(
        "replica",
        (replica, send) ->
            replica.ordinal() == 1 && isPoison(send) && store.sent("paxos::fetch").size() == 0);
    store.network().freeze(replica(1), false);

    store.await(
        () -> store.number(replica(1), "paxos::at") >= slot, "the replica passes the command");

    assertEquals(0, store.sent("client::reject").size());
    store.awaitReady();
    store.assertAgreement("replica", "data");
  }

  /** The replica that is down has executed the command and answered it. */
  private static void isNotSkippedWhileAReplicaIsDown(int f, long seed) {
    PaxosCluster store = executedOnlyByReplicaZero(f, seed);
    store.network().crash(replica(0));
    thaw(store, f);

    assertEquals(Optional.empty(), store.client(3).attempt(25, 1, "get", "poison"));

    store.network().start(replica(0));
    assertEquals("found(1, \"v\")", store.client(3).call(1, "get", "poison"));
    store.awaitReady();
    store.assertAgreement("replica", "data");
  }

  private static void anEmptyReplicaCannotVouch(int f, long seed) {
    PaxosCluster store = executedOnlyByReplicaZero(f, seed);
    store.replaceDisk(replica(0));
    thaw(store, f);

    assertEquals(Optional.empty(), store.client(3).attempt(40, 1, "get", "poison"));
    assertEquals(0, store.sent("client::reject").size());
  }

  /** Replica 1 vouches, and loses its disk. Then the command would succeed on it. */
  private static void anEmptyReplicaKeepsItsFormerPromise(long seed) {
    PaxosCluster store = store(1, seed);
    store.failSteps("replica", (_, send) -> isPoison(send));
    store.client(SENDER).submit(1, "put", "poison", "v");
    store.await(
        () ->
            store.nodes("replica").stream()
                .noneMatch(one -> store.rows(one, "paxos::refused").isEmpty()),
        "all replicas refuse");
    store.replaceDisk(replica(1));
    store.failSteps("replica", (_, _) -> false);

    store.rounds(25);

    assertTrue(store.replies().stream().noneMatch(FailingCommandsTest::isPoison));
  }

  @Test
  void aReusedKeyIsRejectedAlsoByAReplicaThatFetchedItsState() {
    PaxosCluster store = store(1, 0);
    assertEquals("stored(1)", store.client(2).call(1, "put", "a", "x"));
    assertTrue(store.client(2).call(1, "put", "b", "x").startsWith(REUSED));
    store.replaceDisk(replica(1));
    store.awaitReady();
    store.network().crash(replica(0));
    store.network().crash(replica(2));

    assertTrue(store.client(2).call(1, "delete", "a").startsWith(REUSED));
    assertEquals("stored(1)", store.client(2).call(1, "put", "a", "x"));
    assertEquals("absent(1)", store.client(3).call(1, "get", "b"));
    assertEquals("found(2, \"x\")", store.client(3).call(2, "get", "a"));
  }

  @Test
  void anAnswerFromBeforeAnUpgradeMatchesEveryOperation() {
    PaxosCluster store = store(1, 0);
    store.client(2).call(1, "put", "a", "x");
    store.network().crash(replica(1));
    store.network().crash(replica(2));
    store
        .network()
        .rollBack(
            process(replica(0)),
            store.network().state(process(replica(0))).facts().stream()
                .filter(fact -> !fact.relation().equals("paxos::outcome"))
                .toList());
    store.network().start(replica(0));

    assertEquals("stored(1)", store.client(2).call(1, "put", "a", "x"));
  }

  private static PaxosCluster executedOnlyByReplicaZero(int f, long seed) {
    PaxosCluster store = store(f, seed);
    for (int i = 1; i <= 2 * f; i++) {
      store.network().freeze(replica(i), true);
    }
    assertEquals("stored(1)", poison(store));
    return store;
  }

  /** Resumes the frozen replicas. From now on, the command fails wherever it is executed. */
  private static void thaw(PaxosCluster store, int f) {
    store.failSteps("replica", (_, send) -> isPoison(send));
    for (int i = 1; i <= 2 * f; i++) {
      store.network().freeze(replica(i), false);
    }
  }

  /** A store with small windows that never abandons a replica. */
  private static PaxosCluster store(int f, long seed) {
    String text = ProgramLibrary.text("kv").orElseThrow();
    PaxosCluster store =
        new PaxosCluster(LibraryVariant.small(text, Map.of("f", f, "retention", 4096)), seed);
    store.client(1).call(1, "put", "first", "v");
    store.rounds(2);
    return store;
  }

  private static String poison(PaxosCluster store) {
    return store.client(SENDER).call(1, "put", "poison", "v");
  }

  private static boolean isPoison(Message send) {
    return send.relation().equals("stored") && send.location().equals(new ClientValue(0, SENDER));
  }
}
