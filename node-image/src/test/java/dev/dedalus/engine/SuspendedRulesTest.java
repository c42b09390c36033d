package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.evaluate.StepLimits;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule that is suspended on an empty relation runs in the tick in which that gets a row. */
class SuspendedRulesTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 63, 64, 65, 130})
  void rulesResumeAfterAnyNumberOfRuns(int runs) {
    TwinNode node =
        new TwinNode(
            """
            program guards;
            request ask(id: int, x: int) -> stored, derived, both;
            reply stored(id: int);
            reply derived(id: int);
            reply both(id: int);
            component server {
              table open() until closes();
              open()        :- ask(_, _, 1).
              closes()      :- ask(_, _, 2).
              rare()        :- ask(_, _, 3).
              stored@c(id)  :~ ask(c, id, _), open().
              derived@c(id) :~ ask(c, id, _), rare().
              both@c(id)    :~ ask(c, id, _), open(), rare().
            }
            """,
            StepLimits.STANDARD);
    for (int round = 0; round < 3; round++) {
      ask(node, runs, 0);
      ask(node, 1, 3, "derived(1)");
      ask(node, 1, 1, "stored(1)");
      ask(node, runs, 0, "stored(1)");
      ask(node, runs, 3, "stored(1)", "derived(1)", "both(1)");
      ask(node, 1, 2, "stored(1)");
    }
  }

  private static void ask(TwinNode node, int times, int x, String... replies) {
    for (int i = 0; i < times; i++) {
      assertEquals(Set.of(replies), Set.copyOf(node.ask("ask", 1, x)));
    }
  }
}
