package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tier-2")
class RetriedLettersTest {
  private static final long RETRY = -5;

  /** The first message between the two keys multiplies, and the second needs no room at all. */
  private static final String PROGRAM =
      """
      program retries;
      request start(key: int) sharded by key -> done;
      request open(key: int) sharded by key -> done;
      reply done();
      channel step(key: int, n: int) sharded by key;
      channel note(key: int) sharded by key;
      service server survives 1 {
        table trace(key: int, digits: int) key (key) sharded by key;
        table noted(key: int) sharded by key;
        step{key: 2, n} :~ start{}, n in 1..2.
        trace{key, digits: 0} :+ open{key}.
        done{} :~ start{}. done{} :~ open{}.
        reject("invalid", "closed") :~ step{key}, !trace{key}.
        trace{key, digits: 10 * digits + n} :+ step{key, n}, trace{key, digits}.
        note{key: other} :~ step{n: 1}, other in 3..4.
        noted{key} :+ note{key}.
      }
      """;

  private final CourierCluster cluster =
      new CourierCluster(new StepFunctionCache(Placement.asWritten(Tested.program(PROGRAM))), 1, 1);

  @Test
  void lettersThatAreRetriedTogetherKeepTheirOrder() {
    cluster.await(cluster.call("start", 1));
    await(() -> cluster.courierList().getFirst().status(0).deadLetters() == 2);
    await(() -> letters().size() == 2);
    cluster.await(cluster.call("open", 2));

    Value numbers = new Value.SetValue(letters().stream().map(row -> row.get(3)).toList());
    cluster.send(
        9,
        0,
        ServerLinks.ALL,
        RouterProtocol.name(ToServer.Review.class),
        List.of(Value.of(RETRY), numbers, Value.of(0), Value.of(false)));
    await(() -> letters().isEmpty());
    assertEquals(Value.of(12), cluster.rows(0, "trace").getFirst().get(1));
  }

  private List<Row> letters() {
    return cluster.rows(0, RouterProtocol.LETTERS + "step");
  }

  private void await(BooleanSupplier condition) {
    for (int tick = 0; !condition.getAsBoolean(); tick++) {
      assertTrue(tick < 100, () -> "no progress with " + letters());
      cluster.tick(100, () -> {});
    }
  }
}
