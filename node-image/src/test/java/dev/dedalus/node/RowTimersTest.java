package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.CompiledNode;
import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.DeclaredTimers;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.timer.KeyedTimers;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Keyed timers of compiled rules and of interpreted ones fire for the same rows at a time. */
class RowTimersTest {
  private static final long MILLI = 1_000_000;

  private static final String LEASES =
      """
      program leases();
      request take(id: int, key: int, by: int) -> taken;
      request give(id: int, key: int) -> taken;
      reply taken(id: int);
      component keeper {
        table held(key: int, by: int) until released(key);
        timer ended(k) 30ms after held(k, _);
        timer nearly(k, b) 20ms after held(k, b);
        released(k) :- give(c, id, k).
        released(k) :- ended(k).
        released(k) :- nearly(k, 1).
        held(k, b) :+ take(c, id, k, b).
        taken@c(id) :~ take(c, id, k, b).
        taken@c(id) :~ give(c, id, k).
      }
      """;

  private final Placement placement =
      Placement.asWritten(LibraryPlans.program("leases.ded", LEASES));
  private final PhysicalNode node = placement.nodes().getFirst();

  @Test
  void compiledAndInterpretedRulesHaveTheSameTimers() {
    CompiledNode compiled = CompiledNode.of(placement, node, StepSettings.STANDARD);
    RowTimers timers = compiled.time();
    InterpretedExecutor interpreted =
        new InterpretedExecutor(
            StepFunction.of(placement, node, StepSettings.STANDARD),
            new KeyedTimers(DeclaredTimers.keyedMillis(placement, placement.part(node.part()))));
    SplittableRandom random = new SplittableRandom(7);
    List<Fact> arrivals = List.of();
    long now = 0;
    int fired = 0;
    for (int step = 0; step < 2_000; step++) {
      var _ = compiled.step(arrivals, StepBatch.EMPTY);
      var _ = interpreted.step(arrivals, StepBatch.EMPTY, Integer.MAX_VALUE);
      timers.begin(now);
      interpreted.timers().begin(now);
      assertEquals(interpreted.timers().nanosLeft(now), timers.nanosLeft(now));
      now += random.nextInt(4) * MILLI;
      List<Fact> due = timers.take(100, now);
      assertEquals(sorted(interpreted.timers().take(100, now)), sorted(due));
      fired += due.size();
      arrivals = new ArrayList<>(due);
      arrivals.add(request(random));
    }
    assertTrue(fired > 500, () -> "the rows hardly waited");
  }

  private static Fact request(SplittableRandom random) {
    Value client = new Value.ClientValue(0, 1);
    Value key = Value.of(random.nextInt(20));
    return random.nextBoolean()
        ? new Fact("take", Row.of(client, Value.of(1), key, Value.of(random.nextInt(2))))
        : new Fact("give", Row.of(client, Value.of(1), key));
  }

  private static List<Fact> sorted(List<Fact> facts) {
    return facts.stream().sorted(Comparator.comparing(Fact::toString)).toList();
  }
}
