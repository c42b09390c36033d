package dev.dedalus.library;

import static dev.dedalus.faults.FaultyCluster.process;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.faults.ScriptedWorkload;
import dev.dedalus.history.RegisterHistory;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Chain replication while replicas crash and messages are lost, with a log and without. */
class ChainReplicationTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 30).withQuickCount(10);
  private static final int FAULTS = 10;
  private static final int CLIENTS = 3;
  private static final int REPLICAS = 3;
  private static final List<String> KEYS = List.of("a", "b");

  /** What may be forgotten need not be at once. */
  private static final int WRITTEN_MAX = 60;

  private static final StepFunctionCache DURABLE =
      new StepFunctionCache(LibraryVariant.withOwnLastingSessions("chain"));

  /** Replicas that have crashed have nothing. */
  private static final StepFunctionCache EPHEMERAL =
      new StepFunctionCache(LibraryVariant.ephemeral(DURABLE.placement()));

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      isLinearizableWhateverCrashesWhereReplicasKeepWhatTheyHave(seeds);
      isLinearizableWhereReplicasComeBackWithNothing(seeds);
      isLinearizableWhenDisksAreLost(seeds);
    }
  }

  @Test
  void isLinearizableWhateverCrashesWhereReplicasKeepWhatTheyHave() {
    isLinearizableWhateverCrashesWhereReplicasKeepWhatTheyHave(SEEDS.quick());
  }

  private void isLinearizableWhateverCrashesWhereReplicasKeepWhatTheyHave(Seeds seeds) {
    for (long seed : seeds) {
      ScriptedWorkload store = new ScriptedWorkload(DURABLE, seed, "put");
      for (int round = 0; round < FAULTS; round++) {
        ask(store, seed, round);
        store.shortFault();
      }
      assertLinearizable(store, seed);
    }
  }

  /** The others tell it what it had, as long as one after the other crashes. */
  @Test
  void isLinearizableWhereReplicasComeBackWithNothing() {
    isLinearizableWhereReplicasComeBackWithNothing(SEEDS.quick());
  }

  private void isLinearizableWhereReplicasComeBackWithNothing(Seeds seeds) {
    for (long seed : seeds) {
      ScriptedWorkload store = new ScriptedWorkload(EPHEMERAL, seed, "put");
      store.round();
      for (int round = 0; round < FAULTS; round++) {
        ask(store, seed, round);
        store.shortFault();
        if (round % 2 == 0) {
          store.submit(CLIENTS + 1, "get", round + 1, KEYS.getFirst());
        }
        store.round();
      }
      assertLinearizable(store, seed);
    }
  }

  /** The replica also crashes while it copies the state, and resumes the copy. */
  @Test
  void isLinearizableWhenDisksAreLost() {
    isLinearizableWhenDisksAreLost(SEEDS.quick());
  }

  private void isLinearizableWhenDisksAreLost(Seeds seeds) {
    for (long seed : seeds) {
      ScriptedWorkload store = new ScriptedWorkload(DURABLE, seed, "put");
      store.round();
      for (int round = 0; round < FAULTS / 2; round++) {
        ask(store, seed, round);
        store.cluster().restart(store.replaceDisk());
        store.settle();
      }
      assertLinearizable(store, seed);
    }
  }

  /** Keyed timers are off, so no timeout drops the index and no fetch is repeated. */
  @Test
  void aPeerDropsItsIndexAfterTheLastChunk() {
    SimulatedNetwork network = withEmptyReplica(SimulationSettings.of(0).withoutWaiting());
    assertTrue(network.run());
    assertEquals(1, network.state(process(replica(1))).rows("data").size());
    assertFalse(isServing(network));
  }

  @Test
  void aPeerDropsItsIndexWhenTheFetchesStop() {
    SimulatedNetwork network = withEmptyReplica(SimulationSettings.of(0).withTimerFirings(1));
    network.lose(replica(0), replica(1));
    assertTrue(network.run());
    assertTrue(isServing(network));

    network.crash(replica(1));
    for (int lapse = 0; lapse < 2; lapse++) {
      network.armAll();
      assertTrue(network.run());
    }
    assertFalse(isServing(network));
  }

  private static SimulatedNetwork withEmptyReplica(SimulationSettings settings) {
    SimulatedNetwork network = new SimulatedNetwork(DURABLE.placement(), settings);
    assertTrue(network.run());
    network.submit(new ClientValue(0, 1), "put", RetryingClient.values(1, 1, "a", "x"));
    assertTrue(network.run());
    network.wipe(replica(1));
    network.start(replica(1));
    return network;
  }

  private static boolean isServing(SimulatedNetwork network) {
    return !network.state(process(replica(0))).rows("serving").isEmpty();
  }

  @Test
  void whatHasEndedIsForgotten() {
    for (StepFunctionCache functions : List.of(DURABLE, EPHEMERAL)) {
      ScriptedWorkload store = new ScriptedWorkload(functions, 1, "put");
      for (int id = 1; id <= 60; id++) {
        for (int client = 1; client <= CLIENTS; client++) {
          store.submit(client, "put", id, id, KEYS.get(id % KEYS.size()), client + " " + id);
        }
        store.shortFault();
        store.settle();
      }
      assertEquals(List.of(), store.cluster().retained("replica", "open"));
      assertEquals(REPLICAS * KEYS.size(), store.cluster().retained("replica", "data").size());
      assertEquals(REPLICAS * CLIENTS, store.cluster().retained("replica", "lows").size());
      assertTrue(store.cluster().retained("replica", "written").size() < WRITTEN_MAX);
      assertTrue(store.cluster().retained("replica", "digests").size() < WRITTEN_MAX);
    }
  }

  /**
   * Each client writes and reads, and goes on to its next request before it is answered. With even
   * seeds none says what it has no need of any more, so that old writes may arrive again.
   */
  private static void ask(ScriptedWorkload store, long seed, int round) {
    for (int client = 1; client <= CLIENTS; client++) {
      int id = round + 1;
      String key = KEYS.get(Math.floorMod(seed + client + round / 2, KEYS.size()));
      if ((client + round) % 2 == 0) {
        int low = 1;
        while (seed % 2 == 1 && low < id && store.reply(client, low).isPresent()) {
          low++;
        }
        store.submit(client, "put", id, low, key, client + " " + id);
      } else {
        store.submit(client, "get", id, key);
      }
      store.advance();
    }
  }

  private static void assertLinearizable(ScriptedWorkload store, long seed) {
    store.settle();
    for (String key : KEYS) {
      store.submit(CLIENTS + 2, "get", KEYS.indexOf(key), key);
    }
    store.settle();
    Map<String, RegisterHistory> histories = new TreeMap<>();
    store.forEach((asked, answered) -> {
      boolean write = asked.name().equals("put");
      RegisterHistory history =
          histories.computeIfAbsent(
              asked.columns().get(write ? 2 : 1).toString(), key -> new RegisterHistory("absent"));
      if (write) {
        history.write(asked.columns().get(3).toString(), asked.start(), answered.end());
      } else {
        history.read(read(answered.text()), asked.start(), answered.end());
      }
    });
    histories.forEach((key, history) -> history.assertLinearizable("seed " + seed + ", " + key));
    List<Row> data = store.cluster().retained("replica", "data");
    for (Row row : data) {
      assertEquals(REPLICAS, Collections.frequency(data, row), "seed " + seed + ": " + row);
    }
    assertEquals(KEYS.size(), new TreeSet<>(data).size());
    assertEquals(List.of(), store.cluster().retained("replica", "open"), "seed " + seed);
  }

  private static String read(String reply) {
    return reply.startsWith("absent(")
        ? "absent"
        : reply.substring(reply.indexOf(", ") + 2, reply.length() - 1);
  }
}
