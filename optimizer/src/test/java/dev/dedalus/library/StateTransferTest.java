package dev.dedalus.library;

import static dev.dedalus.faults.FaultyCluster.process;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas that were absent, lost their disk or were rolled back, beyond every limit. */
class StateTransferTest {
  private static final int FOR_EVER = 1_000_000;

  private int id;

  @Test
  void anAbsentReplicaIsAbandonedAndDropsWhatWasDeletedMeanwhile() {
    PaxosCluster store = new PaxosCluster(LibraryVariant.small("kv", 1), 0);
    put(store, "deleted", 1);
    put(store, "kept", 1);
    store.network().freeze(replica(1), true);
    call(store, "delete", "deleted");
    put(store, "overwritten", 14);
    store.rounds(3);

    assertTrue(store.rows(replica(0), "paxos::log").size() <= 4);
    assertTrue(retained(store, "acceptor", "paxos::accepted") <= 4);
    assertTrue(retained(store, "proposer", "paxos::chosen") <= 4);
    assertEquals(2, store.rows(replica(0), "data").size(), "the tombstone is forgotten");

    store.network().freeze(replica(1), false);
    store.rounds(
        12,
        () ->
            assertFalse(
                store.rows(replica(1), "data").size() < 2 && store.network().isReady(replica(1))));
    store.awaitReady();
    stopOthers(store);
    assertTrue(call(store, "get", "deleted").startsWith("absent"));
    assertTrue(call(store, "get", "kept").startsWith("found"));
  }

  @ParameterizedTest
  @CsvSource({"kv, data, 1", "kv, data, 2", "lock, locks, 1", "lock, locks, 2", "log, entries, 2"})
  @Tag("slow-simulation")
  void anEmptyReplicaFetchesEveryRow(String library, String table, int f) {
    PaxosCluster service = new PaxosCluster(LibraryVariant.small(library, f), 0);
    for (int i = 0; i < 10; i++) {
      switch (library) {
        case "kv" -> call(service, "put", "k" + i, "v");
        case "lock" -> call(service, "acquire", "k" + i, FOR_EVER);
        default -> call(service, "append", Value.bytes("x" + i));
      }
    }

    wipe(service);

    assertEquals(10, service.rows(replica(1), table).size());
    service.assertAgreement("replica", table);
  }

  @Test
  @Tag("slow-simulation")
  void locksThatEndedDuringTheAbsenceAreFree() {
    PaxosCluster locks = new PaxosCluster(LibraryVariant.small("lock", 1), 0);
    int released = token(call(locks, "acquire", "released", FOR_EVER));
    int shortened = token(call(locks, "acquire", "shortened", FOR_EVER));
    call(locks, "acquire", "held", FOR_EVER);
    locks.network().crash(replica(1));
    call(locks, "release", "released", released);
    call(locks, "renew", "shortened", shortened, 1);
    locks.await(() -> locks.rows(replica(0), "locks").size() == 1, "the ended locks are forgotten");

    takeOver(locks);

    assertTrue(call(locks, "acquire", "released", 1).startsWith("acquired"));
    assertTrue(call(locks, "acquire", "shortened", 1).startsWith("acquired"));
    assertTrue(call(locks, "acquire", "held", 1).startsWith("busy"));
  }

  /** A replica in a transfer may hold the row of a lock from before its release. */
  @Test
  void aReleasedLockLeavesATombstoneForAReplicaThatIsBehind() {
    PaxosCluster locks = new PaxosCluster(LibraryVariant.asWritten("lock"), 0);
    int token = token(call(locks, "acquire", "a", FOR_EVER));
    locks.network().crash(replica(1));
    call(locks, "release", "a", token);
    locks.rounds(5);

    assertEquals(1, locks.rows(replica(0), "locks").size());
  }

  @Test
  @Tag("slow-simulation")
  void entriesThatWereTrimmedDuringTheAbsenceAreGone() {
    PaxosCluster log = new PaxosCluster(LibraryVariant.small("log", 1), 0);
    call(log, "append", Value.bytes("first"));
    log.network().crash(replica(1));
    for (int i = 0; i < 12; i++) {
      call(log, "append", Value.bytes("x" + i));
    }
    call(log, "trim", 5);

    takeOver(log);

    assertEquals("trimmed(15, 5)", call(log, "read", 0));
    assertEquals("entry(16, 5, 0x7834)", call(log, "read", 5));
    assertEquals(8, log.rows(replica(1), "entries").size());
  }

  @Test
  @Tag("slow-simulation")
  void aReplicaThatWasRolledBackCatchesUp() {
    PaxosCluster store = new PaxosCluster(LibraryVariant.small("kv", 1), 0);
    put(store, "deleted", 1);
    List<Fact> copy = store.network().state(process(replica(1))).facts();
    call(store, "delete", "deleted");
    put(store, "later", 3);
    store.rounds(3);
    store.network().rollBack(process(replica(1)), copy);

    takeOver(store);

    assertTrue(call(store, "get", "deleted").startsWith("absent"));
    assertTrue(call(store, "get", "later").startsWith("found"));
  }

  @Test
  @Tag("slow-simulation")
  void theServiceStopsIfBothCurrentCopiesAreLost() {
    PaxosCluster store = new PaxosCluster(LibraryVariant.small("kv", 1), 0);
    put(store, "key", 1);
    store.network().crash(replica(1));
    put(store, "key", 14);
    store.replaceDisk(replica(0));
    store.replaceDisk(replica(2));
    store.network().start(replica(1));

    assertEquals(Optional.empty(), store.client(1).attempt(25, 100, "get", "key"));
    assertFalse(store.network().isReady(replica(0)));
    assertFalse(store.network().isReady(replica(1)));
  }

  /** Without timeouts, execution pauses at the bound until the slow replica has caught up. */
  @Test
  @Tag("slow-simulation")
  void aSlowReplicaIsWaitedForAndNeedsNoTransfer() {
    PaxosCluster store =
        new PaxosCluster(
            LibraryVariant.small("kv", 1),
            Shard.WHOLE,
            SimulationSettings.of(0).withTimerFirings(3).withoutWaiting());
    store.network().freeze(replica(1), true);
    int answered = 0;
    while (answered < 20 && store.client(1).attempt(3, ++id, "put", "k" + id, "v").isPresent()) {
      answered++;
    }
    assertTrue(answered >= 4 && answered <= 8, "answered " + answered);

    store.network().freeze(replica(1), false);
    put(store, "later", 1);

    store.assertAgreement("replica", "data");
    assertEquals(0, store.sent("paxos::fetch").size());
  }

  /** The store is moved a billion slots ahead, with one old row and one recent row. */
  @Test
  void aTransferDoesNotDependOnTheNumberOfCommands() {
    PaxosCluster store = new PaxosCluster(LibraryVariant.small("kv", 1), 0);
    put(store, "old", 1);
    store.rounds(2);
    List<Fact> state = new ArrayList<>(store.network().state(process(replica(0))).facts());
    Value far = Value.of(1_000_000_000);
    List<String> moved = List.of("paxos::at", "paxos::trimmed");
    state.removeIf(fact -> moved.contains(fact.relation()));
    moved.forEach(register -> state.add(new Fact(register, Row.of(List.of(far)))));
    state.add(
        new Fact(
            "data", Row.of(RetryingClient.values("recent", 999_999_999, "v", Value.of(true)))));
    store.network().rollBack(process(replica(0)), state);
    store.network().crash(replica(2));
    store.network().wipe(replica(1));
    store.network().start(replica(0));
    store.network().start(replica(1));

    store.await(() -> store.number(replica(1), "paxos::at") == 1_000_000_000, "the transfer ends");

    assertEquals(2, store.rows(replica(1), "data").size());
    assertTrue(
        store.sent("paxos::fetch").size() < 12, "fetches: " + store.sent("paxos::fetch").size());
  }

  /** The released {@code kv}, with its variable renamed, cannot discard its state. */
  @Test
  @Tag("slow-simulation")
  void aProgramThatCannotDiscardRetainsTheLogAndTransfersAsBefore() {
    String text =
        ProgramLibrary.text("kv", LibraryRevision.FIRST)
            .orElseThrow()
            .replace("(f, ", "(lo, ")
            .replace(" f, t", " lo, t")
            .replace("a >= f", "a >= lo")
            .replace("wants(f)", "wants(lo)");
    PaxosCluster store = new PaxosCluster(LibraryVariant.small(text, Map.of()), 0);
    store.network().crash(replica(1));
    for (int i = 0; i < 12; i++) {
      put(store, "k" + i, 1);
    }
    assertTrue(store.rows(replica(0), "paxos::log").size() >= 12);
    store.network().start(replica(1));
    store.assertAgreement("replica", "data");
    assertEquals(0, store.sent("paxos::fetch").size());
    store.rounds(3);

    wipe(store);

    assertEquals(12, store.rows(replica(1), "data").size());
    assertTrue(store.sent("paxos::fetch").size() > 1);
  }

  private static void wipe(PaxosCluster service) {
    service.replaceDisk(replica(1));
    service.awaitReady();
  }

  /** Starts replica 1, and stops the others once it is ready. */
  private static void takeOver(PaxosCluster service) {
    service.network().start(replica(1));
    assertFalse(service.network().isReady(replica(1)));
    service.awaitReady();
    assertTrue(service.sent("paxos::fetch").size() > 0);
    stopOthers(service);
  }

  /** Replica 1 then answers alone, until its log reaches the bound. */
  private static void stopOthers(PaxosCluster service) {
    service.network().crash(replica(0));
    service.network().crash(replica(2));
  }

  private static int retained(PaxosCluster service, String component, String relation) {
    return service.rows(new NodeValue(component, 0), relation).size();
  }

  private void put(PaxosCluster store, String key, int times) {
    for (int i = 0; i < times; i++) {
      call(store, "put", key, "v" + i);
    }
  }

  private String call(PaxosCluster service, String request, Object... columns) {
    return service.client(1).call(++id, request, columns);
  }

  private static int token(String acquired) {
    return Integer.parseInt(acquired.replaceAll(".*, |\\)", ""));
  }
}
