package dev.dedalus.equivalence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Why halves are not independent where one only gets messages that the other sends its own node:
 * such a message dies with its sender, and so does all that it would have led to. Between two
 * processes it does not.
 */
class OwnMessagesTest {
  private static final ClientValue CLIENT = new ClientValue(0, 1);
  private static final NodeValue NODE = new NodeValue("counter", 0);
  private static final Placement AS_WRITTEN =
      Placement.asWritten(
          RandomTrial.program(
                  """
                  program remembering;
                  request add(id: int);
                  reply known(id: int);
                  reply forgotten(id: int);
                  channel echo(c: client, id: int);
                  channel back(c: client, id: int);
                  component counter {
                    table asked(c: client, id: int);
                    asked(c, id)    :- add(c, id).
                    echo@me(c, id)  :~ add(c, id), self(me).
                    back@me(c, id)  :~ echo(c, id), self(me).
                    known@c(id)     :~ back(c, id), asked(c, id).
                    forgotten@c(id) :~ back(c, id), !asked(c, id).
                  }
                  """)
              .orElseThrow());
  private static final Step HALVES =
      Step.moving("mutually-independent-decoupling", "counter", List.of("r3"), "echoer");

  @Test
  void isRefused() {
    assertEquals(
        Optional.of("mutually-independent-decoupling: independence"),
        CarelessRewrites.condition(AS_WRITTEN, HALVES));
  }

  @Test
  void aNodeNeverGetsWhatItSentBeforeACrash() {
    for (int seed = 0; seed < 200; seed++) {
      SimulatedNetwork network = new SimulatedNetwork(AS_WRITTEN, SimulationSettings.of(seed));
      network.submit(CLIENT, "add", List.of(Value.of(1)));
      network.run(seed % 5, () -> {});
      network.crash(NODE);
      network.start(NODE);
      assertTrue(network.run());
      assertFalse(network.replies().stream().anyMatch(OwnMessagesTest::isForgotten));
    }
  }

  @Test
  void inTwoProcessesItWould() {
    Placement split = CarelessRewrites.apply(AS_WRITTEN, HALVES).orElseThrow();
    Fact request = new Fact("add", Row.of(CLIENT, Value.of(1)));
    Script script = new Script(List.of(List.of(new Script.Arrival(NODE, request))));
    List<Set<String>> alone = List.of(Set.of("counter-0-0"));
    assertTrue(
        new CrashExplorer(split, alone, relation -> false)
            .outcomes(script).stream()
                .flatMap(outcome -> outcome.phases().stream())
                .map(phase -> phase.counts().keySet())
                .flatMap(Collection::stream)
                .anyMatch(OwnMessagesTest::isForgotten));
  }

  private static boolean isForgotten(Message reply) {
    return reply.relation().equals("forgotten");
  }
}
