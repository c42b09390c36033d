package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.proposer;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code lib/paxos} under more writes than it can handle. */
@Tag("slow-simulation")
class PaxosOverloadTest {

  private static final int CLIENTS = 3;
  private static final int TURNS_MAX = 300;
  private static final NodeValue SLOW = replica(1);

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anEmptyReplicaBecomesReadyWhileClientsWrite(int f) {
    Run run = new Run(LibrarySources.LATEST, f);
    assertTrue(run.catchesUp());
    assertTrue(run.answered > run.turns / 3);
    run.store.assertAgreement("replica", "data");
  }

  @Test
  void anEmptyReplicaOfRevision3NeverBecomesReady() {
    assertFalse(new Run(LibrarySources.REVISION_3, 1).catchesUp());
  }

  @Test
  void aReplicaThatCrashesInATransferStopsDelayingTheWriters() {
    Run run = new Run(LibrarySources.LATEST, 1);
    while (run.waiting.isEmpty() || run.store.retained(replica(0), "paxos::curbed").isEmpty()) {
      run.turn();
      assertTrue(run.turns < TURNS_MAX);
    }
    run.store.network().crash(SLOW);
    run.store.rounds(2);
    assertTrue(run.waiting.stream().noneMatch(client -> client.replies().isEmpty()));
  }

  @Test
  void aProposerWithoutALeaderDropsTooManyBytesOfCommands() {
    PaxosCluster store = start(LibraryVariant.of("kv", Map.of(), Map.of("= 33554432;", "= 2500;")));
    store.nodes("acceptor").forEach(store.network()::crash);
    store.nodes("proposer").forEach(store.network()::crash);
    store.network().start(proposer(0));
    List<Integer> held = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      store.client(1).via(proposer(0)).submit(id, "put", "k", "v".repeat(1000));
      store.rounds(2);
      held.add(store.retained(proposer(0), "paxos::held").size());
    }
    assertEquals(List.of(1, 2, 0), held);
  }

  private static PaxosCluster start(Placement placement) {
    return new PaxosCluster(placement, Shard.WHOLE, SimulationSettings.of(1).withManualTimers());
  }

  /** In each turn, the idle clients send a request, and the slow replica gets one round trip. */
  private static final class Run {
    final PaxosCluster store;
    final List<RetryingClient> waiting = new ArrayList<>();
    int turns;
    int answered;

    Run(LibrarySources revision, int f) {
      store = start(LibraryVariant.small("kv", Map.of("f", f, "retention", 64), revision));
      turn();
      turn();
      store.rounds(4);
      store.replaceDisk(SLOW);
    }

    boolean catchesUp() {
      while (!store.network().isReady(SLOW) && turns < TURNS_MAX) {
        turn();
      }
      return store.network().isReady(SLOW);
    }

    void turn() {
      while (waiting.size() < CLIENTS) {
        int number = 1 + answered + waiting.size();
        waiting.add(store.client(number));
        waiting.getLast().submit(1, "put", "k" + number % 30, "v".repeat(40));
      }
      if (++turns % 2 == 0) {
        store.network().armTimers(1);
      }
      List<NodeValue> replicas = store.nodes("replica");
      for (boolean slowOneRests : List.of(true, false)) {
        replicas.forEach(node -> store.network().freeze(node, node.equals(SLOW) == slowOneRests));
        store.network().runInTurns(() -> {});
      }
      replicas.forEach(node -> store.network().freeze(node, false));
      waiting.removeIf(client -> !client.replies().isEmpty());
      answered += CLIENTS - waiting.size();
    }
  }
}
