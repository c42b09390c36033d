package dev.dedalus.library;

import static dev.dedalus.library.ReplicaGroup.replica;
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
    ReplicaGroup store = store(f, seed);
    store.failSteps((_, send) -> isPoison(send));
    store.submit(2, 1, "put", "before", "v");

    assertTrue(poison(store).startsWith(FAILED));

    assertEquals("stored(1)", store.call(3, 1, "put", "after", "v"));
    assertEquals("absent(2)", store.call(3, 2, "get", "poison"));
    store.awaitReady();
    int failures = store.failures();
    store.network().wipe(replica(1));
    store.network().start(replica(1));
    store.awaitReady();
    assertTrue(poison(store).startsWith(FAILED), "a retry gets the same error");
    assertEquals(failures, store.failures(), "the retry is not executed");
    store.assertAgreement("data");
  }

  /**
   * The read first fails outside the log. The leader then gives it a slot, where it fails again.
   */
  private static void aReadIsSkipped(int f, long seed) {
    ReplicaGroup store = store(f, seed);
    assertEquals("stored(1)", store.call(2, 1, "put", "poison", "v"));
    store.rounds(2);
    store.failSteps((_, send) -> send.relation().equals("found"));
    String reply = store.call(SENDER, 2, "get", "poison");
    assertTrue(reply.startsWith("client::reject(2, \"failed\""), reply);
    assertTrue(store.sent("paxos::lookup") > 0, "the read bypassed the log at first");
    assertEquals("stored(2)", store.call(2, 2, "put", "after", "v"));
    store.awaitReady();
    store.assertAgreement("data");
  }

  private static void aLocalFailureIsRepairedFromAPeer(int f, long seed) {
    ReplicaGroup store = store(f, seed);
    store.network().freeze(replica(1), true);
    assertEquals("stored(1)", poison(store));
    int slot = (int) store.number(0, "paxos::at");
    store.failSteps(
        (replica, send) -> replica == 1 && isPoison(send) && store.sent("paxos::fetch") == 0);
    store.network().freeze(replica(1), false);

    store.await(() -> store.number(1, "paxos::at") >= slot, "the replica passes the command");

    assertEquals(0, store.sent("client::reject"));
    store.awaitReady();
    store.assertAgreement("data");
  }

  /** The replica that is down has executed the command and answered it. */
  private static void isNotSkippedWhileAReplicaIsDown(int f, long seed) {
    ReplicaGroup store = executedOnlyByReplicaZero(f, seed);
    store.network().crash(replica(0));
    thaw(store, f);

    assertEquals(Optional.empty(), store.attempt(25, 3, 1, "get", "poison"));

    store.network().start(replica(0));
    assertEquals("found(1, \"v\")", store.call(3, 1, "get", "poison"));
    store.awaitReady();
    store.assertAgreement("data");
  }

  private static void anEmptyReplicaCannotVouch(int f, long seed) {
    ReplicaGroup store = executedOnlyByReplicaZero(f, seed);
    store.network().wipe(replica(0));
    store.network().start(replica(0));
    thaw(store, f);

    assertEquals(Optional.empty(), store.attempt(40, 3, 1, "get", "poison"));
    assertEquals(0, store.sent("client::reject"));
  }

  /** Replica 1 vouches, and loses its disk. Then the command would succeed on it. */
  private static void anEmptyReplicaKeepsItsFormerPromise(long seed) {
    ReplicaGroup store = store(1, seed);
    store.failSteps((_, send) -> isPoison(send));
    store.submit(SENDER, 1, "put", "poison", "v");
    store.await(
        () ->
            !store.rows(0, "paxos::refused").isEmpty()
                && !store.rows(1, "paxos::refused").isEmpty(),
        "both replicas refuse");
    store.network().wipe(replica(1));
    store.network().start(replica(1));
    store.failSteps((_, _) -> false);

    store.rounds(25);

    assertTrue(store.network().replies().stream().noneMatch(FailingCommandsTest::isPoison));
  }

  @Test
  void aReusedKeyIsRejectedAlsoByAReplicaThatFetchedItsState() {
    ReplicaGroup store = store(1, 0);
    assertEquals("stored(1)", store.call(2, 1, "put", "a", "x"));
    assertTrue(store.call(2, 1, "put", "b", "x").startsWith(REUSED));
    store.network().wipe(replica(1));
    store.network().start(replica(1));
    store.awaitReady();
    store.network().crash(replica(0));

    assertTrue(store.call(2, 1, "delete", "a").startsWith(REUSED));
    assertEquals("stored(1)", store.call(2, 1, "put", "a", "x"));
    assertEquals("absent(1)", store.call(3, 1, "get", "b"));
    assertEquals("found(2, \"x\")", store.call(3, 2, "get", "a"));
  }

  @Test
  void anAnswerFromBeforeAnUpgradeMatchesEveryOperation() {
    ReplicaGroup store = store(1, 0);
    store.call(2, 1, "put", "a", "x");
    store.network().crash(replica(1));
    store
        .network()
        .rollBack(
            ReplicaGroup.process(0),
            store.network().state(ReplicaGroup.process(0)).facts().stream()
                .filter(fact -> !fact.relation().equals("paxos::outcome"))
                .toList());
    store.network().start(replica(0));

    assertEquals("stored(1)", store.call(2, 1, "put", "a", "x"));
  }

  private static ReplicaGroup executedOnlyByReplicaZero(int f, long seed) {
    ReplicaGroup store = store(f, seed);
    for (int i = 1; i <= f; i++) {
      store.network().freeze(replica(i), true);
    }
    assertEquals("stored(1)", poison(store));
    return store;
  }

  /** Resumes the frozen replicas. From now on, the command fails wherever it is executed. */
  private static void thaw(ReplicaGroup store, int f) {
    store.failSteps((_, send) -> isPoison(send));
    for (int i = 1; i <= f; i++) {
      store.network().freeze(replica(i), false);
    }
  }

  /** A store with small windows that never abandons a replica. */
  private static ReplicaGroup store(int f, long seed) {
    String text = ProgramLibrary.text("kv").orElseThrow();
    ReplicaGroup store =
        new ReplicaGroup(LibraryVariant.small(text, Map.of("f", f, "retention", 4096)), seed);
    store.call(1, 1, "put", "first", "v");
    store.rounds(2);
    return store;
  }

  private static String poison(ReplicaGroup store) {
    return store.call(SENDER, 1, "put", "poison", "v");
  }

  private static boolean isPoison(Message send) {
    return send.relation().equals("stored") && send.location().equals(new ClientValue(0, SENDER));
  }
}
