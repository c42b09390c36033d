package dev.dedalus.simulation.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.evaluate.Message;
import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code self::clock} and {@code self::failed} in the simulator. */
final class BuiltInInputsTest {
  private static final String PROGRAM =
      """
      program probe;
      request ask(id: int, key: int) sharded by key to any server -> time;
      request burn(id: int, key: int) sharded by key to any server -> time;
      reply time(id: int, wall: int, elapsed: int);

      component server[2] keeps readings {
        table readings(wall: int, elapsed: int);
        table asked(id: int);
        table failed();
        readings(w, e)   :- self::clock(w, e).
        asked(id)        :- ask(_, id, _).
        failed()         :- self::failed().
        later(c, id)     :+ ask(c, id, _).
        time@c(id, w, e) :~ ask(c, id, _), self::clock(w, e).
        time@c(id, 0, 0) :~ later(c, id), self::clock(_, _).
        time@c(id, n, 0) :~ burn(c, id, _), n in 1..2000000, n < 0.
      }
      """;
  private static final NodeValue FIRST = new NodeValue("server", 0);
  private static final NodeValue SECOND = new NodeValue("server", 1);
  private static final long START = SimulatedClocks.START_MILLIS;

  private static FaultyCluster cluster(int shards) {
    Placement placement =
        Placement.asWritten(
            Checker.check(Parser.parse("probe.ded", PROGRAM).program().orElseThrow(), Map.of())
                .program()
                .orElseThrow()
                .logged());
    return new FaultyCluster(new StepFunctionCache(placement), shards, SimulationSettings.of(1), 5);
  }

  private static void send(FaultyCluster cluster, String request, long id, NodeValue to) {
    cluster.submit(new ClientValue(0, 1), request, List.of(Value.of(id), Value.of(0)), to);
    cluster.deliver();
  }

  private static Row time(long id, long wall, long elapsed) {
    return Row.of(Value.of(id), Value.of(wall), Value.of(elapsed));
  }

  @Test
  void theClockHoldsOnlyInTheFirstTickOfAStepWithArrivals() {
    FaultyCluster cluster = cluster(1);
    cluster.rounds(2);
    assertEquals(List.of(), cluster.rows(FIRST, "readings"));

    send(cluster, "ask", 1, FIRST);

    assertEquals(List.of(time(1, START, 0)), cluster.replies().stream().map(Message::row).toList());
    assertEquals(List.of(), cluster.rows(SECOND, "readings"));
  }

  @Test
  void eachNodeHasItsOwnWallClock() {
    FaultyCluster cluster = cluster(2);
    cluster.clocks().advance(70);
    cluster.clocks().offset(SECOND, -1000);

    send(cluster, "ask", 1, FIRST);
    send(cluster, "ask", 2, SECOND);

    assertEquals(
        List.of(time(1, START + 70, 70), time(2, START - 930, 70)),
        cluster.replies().stream().map(Message::row).toList());
  }

  @Test
  void failedHoldsOnlyInTheIncarnationAfterAFailedStepOfTheShard() {
    FaultyCluster cluster = cluster(2);
    cluster.focus(new Shard(0, 2));
    cluster.recoverFromFailedSteps("server");
    send(cluster, "ask", 1, FIRST);
    assertEquals(List.of(), cluster.rows(FIRST, "failed"));

    send(cluster, "burn", 2, FIRST);

    assertEquals(1, cluster.failedSteps());
    assertEquals(List.of(Row.EMPTY), cluster.rows(FIRST, "failed"));
    assertEquals(1, cluster.rows(FIRST, "readings").size());
    assertEquals(List.of(), cluster.rows(FIRST, "asked"));
    assertEquals(List.of(), cluster.rows(SECOND, "failed"));

    cluster.restart(FIRST);
    assertEquals(List.of(), cluster.rows(FIRST, "failed"));
  }
}
