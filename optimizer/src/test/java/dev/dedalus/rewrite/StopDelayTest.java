package dev.dedalus.rewrite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class StopDelayTest {
  private static final String DESK =
      """
      program desk;
      request ask(id: int) -> done;
      request tell(id: int) -> done;
      reply done(id: int);
      component desk {
        table asked();
        table leaving();
        asked()      :- ask(_, _).
        done@c(id)   :~ ask(c, id).
        self::busy() :- asked().
        leaving()    :- self::stopping().
        done@c(id)   :~ tell(c, id), !leaving().
      }
      """;

  private static Step move(String... rules) {
    return Step.moving("mutually-independent-decoupling", "desk", List.of(rules), "other");
  }

  @Test
  void theDelayStaysWithTheAnnouncement() {
    String refusal = RewriteTrial.of(DESK).refusal(move("r4", "r5"));
    assertTrue(refusal.startsWith("stopping"), refusal);
  }

  @Test
  void bothCanMoveTogether() {
    RewriteTrial trial = RewriteTrial.of(DESK.replace("busy() :- asked()", "busy() :- leaving()"));
    var placement = trial.apply(move("r3", "r4", "r5")).placement();
    assertEquals(
        List.of("other"),
        placement.nodes().stream()
            .filter(placement::announcesStop)
            .map(node -> node.part())
            .toList());
  }
}
