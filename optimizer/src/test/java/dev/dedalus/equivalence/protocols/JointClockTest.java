package dev.dedalus.equivalence.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificates;
import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random programs that read the clock agree with their unsplit forms, one input at a time. The
 * {@link Oracle} for concurrent inputs has no clock.
 */
class JointClockTest {
  private static final TestSeeds SEEDS =
      TestSeeds.of("joint-clock", 0, 1_000).withQuickCount(12).withDatedCount(50);
  private static final NodeValue STORE = new NodeValue("store", 0);
  private static final ClientValue CLIENT = new ClientValue(0, 1);
  private static final int INPUTS = 30;

  @Test
  @Tag("tier-2")
  void someSeeds() {
    assertTrue(partitioned(SEEDS.quick()) > 0);
  }

  @Test
  @Tag("slow-protocols")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      int partitioned = partitioned(seeds);
      System.err.printf("%d programs are partitioned%n", partitioned);
      assertTrue(!seeds.isFull() || partitioned >= 500, partitioned + " are partitioned");
    }
  }

  private static int partitioned(Seeds seeds) {
    int partitioned = 0;
    for (long seed : seeds) {
      String text = FailurePathText.of(seed, true);
      CheckedProgram program = Programs.checked(text).logged();
      Replay plan = GateKind.JOINT.anyPlan(program, new SplittableRandom(seed)).orElse(null);
      if (plan != null) {
        Certificates.assertHolds(plan.steps(), plan.placement());
        partitioned += plan.steps().size() - 1;
        assertEquals(
            run(Placement.asWritten(program), seed),
            run(plan.placement(), seed),
            () -> "seed %d, %s%n%s".formatted(seed, plan.plainSteps(), text));
      }
    }
    return partitioned;
  }

  /** Returns the replies and the retained rows of the program after each input. */
  private static List<Set<String>> run(Placement placement, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    long[] millis = {0};
    SimulatedNetwork network =
        new SimulatedNetwork(
            placement,
            SimulationSettings.of(seed)
                .withManualTimers()
                .withClocks((_, _) -> new ClockReading(1_000 - millis[0], millis[0])));
    List<Set<String>> states = new ArrayList<>();
    assertTrue(network.run());
    for (int id = 0; id < INPUTS; id++) {
      millis[0] += 10;
      if (random.nextInt(12) == 0) {
        network.crash(STORE);
        network.start(STORE);
      } else {
        submit(network, placement.program().requests(), id, random);
      }
      assertTrue(network.run());
      Set<String> state = new TreeSet<>();
      network.replies().forEach(reply -> state.add(reply.toString()));
      placement.nodes().stream()
          .flatMap(node -> network.state(node).facts().stream())
          .filter(fact -> !placement.generated().containsKey(fact.relation()))
          .forEach(fact -> state.add(fact.toString()));
      states.add(state);
    }
    return states;
  }

  private static void submit(
      SimulatedNetwork network, List<Request> requests, int id, SplittableRandom random) {
    String request = requests.get(random.nextInt(requests.size())).relation();
    List<Value> columns = new ArrayList<>(List.of(Value.of(id), Value.of(random.nextInt(4))));
    if (request.equals("put")) {
      columns.add(Value.of(random.nextInt(4)));
    }
    network.submit(CLIENT, request, columns);
  }
}
