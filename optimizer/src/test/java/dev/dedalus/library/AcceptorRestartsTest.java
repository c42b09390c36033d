package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.acceptor;
import static dev.dedalus.library.PaxosCluster.proposer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Acceptors that come back with nothing, one as soon as the one before is ready, while leaders are
 * frozen and go on later: for each slot one command is chosen. {@code -Dlibrary.seeds=1000} tries
 * more runs than a build does.
 */
class AcceptorRestartsTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 25).withQuickCount(8);
  private static final int WRONG_SEEDS = 100;
  private static final int ROUNDS = 40;
  private static final int EVENTS_MAX = 120;
  private static final int FAULT_ONE_IN = 12;

  @Test
  void oneCommandIsChosenForEachSlot() {
    oneCommandIsChosenForEachSlot(SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      oneCommandIsChosenForEachSlot(seeds);
    }
  }

  private void oneCommandIsChosenForEachSlot(Seeds seeds) {
    StepFunctionCache written =
        new StepFunctionCache(LibraryVariant.ephemeral(LibraryVariant.asWritten("kv")));
    for (long seed : seeds) {
      assertEquals(Set.of(), new Run(written, seed).wrong(), "seed " + seed);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.library.WrongService#ofAcceptors")
  @Tag("tier-2")
  void aWrongAcceptorIsFound(WrongService wrong) {
    StepFunctionCache functions = new StepFunctionCache(wrong.placement());
    assertTrue(
        LongStream.range(wrong.firstSeed(), wrong.firstSeed() + WRONG_SEEDS)
            .anyMatch(seed -> !new Run(functions, seed).wrong().isEmpty()),
        "nothing is seen in " + WRONG_SEEDS + " runs");
  }

  /**
   * If only one acceptor was admitted before the first leader crashed, the others can join only by
   * that acceptor's record of the first ballot.
   */
  @ParameterizedTest
  @ValueSource(strings = {"kv", "lock", "log", "sharded-lock"})
  void anAcceptorRecoversTheBallotOfTheFirstStart(String name) {
    CheckedProgram program = LibraryVariant.asWritten(name).program();
    assertTrue(program.component("acceptor").keeps("paxos::origin"));
  }

  private static final class Run {
    private final SplittableRandom random;
    private final ChosenCommands chosen = new ChosenCommands();
    private final SimulatedNetwork network;
    private final FaultyCluster cluster;
    private final List<NodeValue> frozen = new ArrayList<>();
    private NodeValue away = acceptor(0);

    Run(StepFunctionCache functions, long seed) {
      this.random = new SplittableRandom(seed);
      SimulationSettings settings = SimulationSettings.of(random.nextLong()).withTimerFirings(2);
      this.cluster = new FaultyCluster(functions, settings);
      this.network = cluster.network();
      cluster.onSend((_, send) -> {
        if (send.relation().equals("paxos::p2b")) {
          chosen.vote(send.row().get(0), send.row().get(1), send.row().get(2), send.row().get(3));
        }
      });
    }

    /** Slots for which two commands were chosen. */
    Set<String> wrong() {
      cluster.awaitFirstStart();
      for (int round = 1; round <= ROUNDS && chosen.conflicts().isEmpty(); round++) {
        cluster.client(1 + random.nextInt(3)).withLow(1).submit(round, "put", "k", "v" + round);
        network.armTimers(1);
        var _ = network.run(5 + random.nextInt(EVENTS_MAX), this::beforeEvent);
      }
      return chosen.conflicts();
    }

    private void beforeEvent() {
      if (random.nextInt(FAULT_ONE_IN) != 0) {
        return;
      }
      if (random.nextInt(3) == 0) {
        NodeValue leader = proposer(random.nextInt(2));
        boolean begins = !frozen.remove(leader);
        if (begins) {
          frozen.add(leader);
        }
        network.freeze(leader, begins);
      } else if (network.isDown(away)) {
        network.start(away);
      } else if (network.isReady(away)) {
        away = acceptor(random.nextInt(3));
        network.crash(away);
      }
    }
  }
}
