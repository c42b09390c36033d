package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.sim.SimulatedNetwork;
import dev.dedalus.evaluate.sim.SimulationSettings;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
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
    Placement written = SimulatedService.ephemeral("kv").getFirst();
    for (long seed : seeds) {
      assertEquals(Set.of(), new Run(written, seed).wrong(), "seed " + seed);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.library.WrongService#ofAcceptors")
  void aWrongAcceptorIsFound(WrongService wrong) {
    Placement placement = wrong.placement();
    assertTrue(
        LongStream.range(wrong.firstSeed(), wrong.firstSeed() + WRONG_SEEDS)
            .anyMatch(seed -> !new Run(placement, seed).wrong().isEmpty()),
        "nothing is seen in " + WRONG_SEEDS + " runs");
  }

  /**
   * If only one acceptor was admitted before the first leader crashed, the others can join only by
   * that acceptor's record of the first ballot.
   */
  @ParameterizedTest
  @ValueSource(strings = {"kv", "lock", "log", "sharded-lock"})
  void anAcceptorRecoversTheBallotOfTheFirstStart(String name) {
    CheckedProgram program = Tested.program(ProgramLibrary.text(name).orElseThrow());
    assertTrue(program.component("acceptor").keeps("paxos::origin"));
  }

  private static final class Run {
    private final SplittableRandom random;
    private final ChosenCommands chosen = new ChosenCommands();
    private final SimulatedNetwork network;
    private final ReadyNodes nodes;
    private final List<NodeValue> frozen = new ArrayList<>();
    private NodeValue away = new NodeValue("acceptor", 0);

    Run(Placement placement, long seed) {
      this.random = new SplittableRandom(seed);
      this.network =
          new SimulatedNetwork(
              placement, SimulationSettings.of(random.nextLong()).withTimerFirings(2), chosen);
      this.nodes = new ReadyNodes(placement, network);
    }

    /** Slots for which two commands were chosen. */
    Set<String> wrong() {
      assertTrue(nodes.waitForAll());
      for (int round = 1; round <= ROUNDS && chosen.wrong().isEmpty(); round++) {
        Value id = Value.of(round);
        network.submit(
            new ClientValue(0, 1 + random.nextInt(3)),
            "put",
            List.of(id, Value.of(1), Value.of("k"), Value.of("v" + round)));
        network.armTimers(1);
        var _ = network.run(5 + random.nextInt(EVENTS_MAX), this::beforeEvent);
      }
      return chosen.wrong();
    }

    private void beforeEvent() {
      if (random.nextInt(FAULT_ONE_IN) != 0) {
        return;
      }
      if (random.nextInt(3) == 0) {
        NodeValue leader = new NodeValue("proposer", random.nextInt(2));
        boolean begins = !frozen.remove(leader);
        if (begins) {
          frozen.add(leader);
        }
        network.freeze(leader, begins);
      } else if (network.isDown(away)) {
        network.start(away);
      } else if (nodes.isReady(away)) {
        away = new NodeValue("acceptor", random.nextInt(3));
        network.crash(away);
      }
    }
  }
}
