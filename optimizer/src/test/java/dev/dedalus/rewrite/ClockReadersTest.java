package dev.dedalus.rewrite;

import static dev.dedalus.rewrite.RewriteTrial.call;
import static dev.dedalus.rewrite.RewriteTrial.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClockReadersTest {
  private static final String STAMPS =
      """
      program stamps;
      request stamp(id: int, key: int) sharded by key -> stamped;
      reply stamped(id: int, wall: int);
      channel pass(client: client, id: int, key: int);

      component front {
        pass@o(c, id, k) :~ stamp(c, id, k), office(o).
      }
      component office {
        stamped@c(id, w) :~ pass(c, id, _), self::clock(w, _).
      }
      """;

  private static final String SIGNALLED =
      """
      program signalled;
      request work(id: int) -> done;
      request echo(id: int) -> said;
      reply done(id: int);
      reply said(id: int);
      component office {
        taken(c, id) :- work(c, id), !self::full().
        done@c(id)   :~ taken(c, id).
        said@c(id)   :~ echo(c, id).
      }
      """;

  private static Step spread(String part) {
    return Step.partitioning("any-partitioning", part, keys(), 2);
  }

  @Test
  void aComponentThatReadsTheClockIsNotPartitioned() {
    assertEquals("clock: self::clock(w, _)", RewriteTrial.of(STAMPS).refusal(spread("office")));
  }

  @Test
  void otherComponentsArePartitioned() {
    assertEquals(3, RewriteTrial.of(STAMPS).apply(spread("front")).placement().nodes().size());
  }

  @Test
  void shardsAreAllowed() {
    RewriteTrial trial =
        RewriteTrial.of(STAMPS).apply(Step.sharding(2)).apply(Step.shardPartitioning("office", 2));
    assertEquals(3, trial.placement().nodes().size());
  }

  @Test
  void aComponentThatReadsASignalIsRelayedButNotPartitioned() {
    String text = STAMPS.replace("office(o).", "office(o), !self::full().");
    assertEquals("clock: !self::full()", RewriteTrial.of(text).refusal(spread("front")));
    assertTrue(
        RewriteTrial.of(text)
            .apply(Step.on("relay", "front"))
            .placement()
            .part("front")
            .reads("relay::stamp"));
  }

  private static Step moving(String rewrite, String rule) {
    return Step.moving(rewrite + "-decoupling", "office", List.of(rule), "other");
  }

  @Test
  void rulesBesideASignalAreDecoupled() {
    for (Step step : List.of(moving("functional", "r2"), moving("mutually-independent", "r3"))) {
      assertEquals(
          2,
          RewriteTrial.of(SIGNALLED)
              .apply(step)
              .assertSameOutcome(List.of(call(1, "work", 1), call(2, "echo", 1)))
              .size());
    }
  }

  @Test
  void theReaderOfASignalStaysInItsPart() {
    Step step =
        Step.moving("mutually-independent-decoupling", "office", List.of("r1", "r2"), "other");
    assertEquals("clock: !self::full()", RewriteTrial.of(SIGNALLED).refusal(step));
  }

  @Test
  void aComponentThatUsesABudgetIsNotDecoupled() {
    String text =
        SIGNALLED
            .replace("!self::full().", "self::budget(_, _).")
            .replace("}", "self::budget(100, false) :- work(_, _), !self::abandoned(_, _, _). }");
    assertEquals(
        "clock: !self::abandoned(_, _, _)",
        RewriteTrial.of(text).refusal(moving("functional", "r2")));
  }
}
