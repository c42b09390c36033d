package dev.dedalus.rewrite;

import static dev.dedalus.rewrite.RewriteTrial.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
}
