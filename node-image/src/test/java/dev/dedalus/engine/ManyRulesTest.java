package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.evaluate.StepLimits;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Components with more rules than one generated class holds are compiled, and run correctly. */
class ManyRulesTest {
  private static final String INCREMENTAL = "r%2$d(x) :- r%1$d(x), t(x + %1$d * 0), u(x).";
  private static final String TRANSIENT = "r%2$d(x) :- r%1$d(x), ask(_, _, x).";
  private static final String RECURSIVE = "r%2$d(x) :- r%1$d(x), u(x). r%1$d(x) :- r%2$d(x).";
  private static final String CONSTANT =
      "k%1$d(1) :- !u(%1$d + 100). r%2$d(x) :- r%1$d(x), k%1$d(1).";
  private static final String AGGREGATES =
      "n%1$d(x, count(*)) :- r%1$d(x). r%2$d(x) :- n%1$d(x, 1).";

  @Test
  void incrementalRulesInTwoClasses() {
    run(INCREMENTAL, 150);
  }

  @ParameterizedTest
  @Tag("slow-simulation")
  @ValueSource(strings = {INCREMENTAL, TRANSIENT, RECURSIVE, CONSTANT, AGGREGATES})
  void asManyRulesAsTheLanguageAllows(String link) {
    run(link, 2_240 / (link.split(":-", -1).length - 1));
  }

  /** Runs a chain of relations from {@code r0} to the last, each linked to the one before. */
  private static void run(String link, int links) {
    String chain =
        IntStream.range(0, links)
            .mapToObj(i -> link.formatted(i, i + 1))
            .collect(Collectors.joining("\n"));
    TwinNode node =
        new TwinNode(
            """
            program many;
            request add(id: int, x: int);
            request drop(id: int, x: int);
            request ask(id: int, x: int) -> found;
            reply found(id: int);
            component chain {
              table t(x: int) until drop(_, _, x);
              table u(x: int);
              t(x) :- add(_, _, x).
              u(x) :- add(_, _, x).
              r0(x) :- t(x), u(x).
              %s
              found@c(id) :~ ask(c, id, x), r%d(x).
            }
            """
                .formatted(chain, links),
            StepLimits.STANDARD);
    node.ask("add", 1, 7);
    assertEquals(List.of("found(2)"), node.ask("ask", 2, 7));
    assertEquals(List.of(), node.ask("ask", 3, 8));
  }
}
