package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.evaluate.StepBatch.Kind;
import dev.dedalus.evaluate.StepCounts;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.node.gate.DownstreamGateEnd;
import dev.dedalus.node.gate.GateEnd;
import dev.dedalus.node.gate.NoGate;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Shard;
import dev.dedalus.timer.KeyedTimers;
import dev.dedalus.timer.TimerSpec;
import dev.dedalus.timer.Timers;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StepLoopTest {
  private long now;
  private long nanosPerArrival;
  private final List<List<Fact>> steps = new ArrayList<>();
  private final List<StepBatch> taken = new ArrayList<>();
  private final RecordingSender sender = new RecordingSender();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final NodeCounters counters = new NodeCounters(registry);
  private final StepLoop stepLoop = agent(List.of(new TimerSpec("beat", 1, 0)), new NoGate(sender));

  private StepLoop agent(List<TimerSpec> timers, GateEnd gate) {
    ShardStepper whole =
        new ShardStepper(
            Shard.WHOLE,
            new Echo(),
            () -> now,
            new Timers(timers, new SplittableRandom(0), 0),
            Set.of("put"),
            counters,
            gate);
    return new StepLoop(0, List.of(whole), sender, () -> now, counters, DurabilityBarrier.NOTHING);
  }

  @Test
  void theFirstPassIsTheFirstStepAndTakesNothing() {
    stepLoop.arrived(0, put(1));
    assertTrue(stepLoop.pass());
    assertEquals(List.of(List.of()), steps);
    assertFalse(stepLoop.pass());
    assertEquals(List.of(List.of(), List.of(put(1))), steps);
  }

  @Test
  void aPassTakesEverythingThatHasArrivedInOneStepAndFlushesOnce() {
    assertFalse(stepLoop.pass());
    stepLoop.arrived(0, put(1));
    stepLoop.arrived(0, put(2));
    assertFalse(stepLoop.pass());
    assertEquals(List.of(put(1), put(2)), steps.getLast());
    assertEquals(List.of("flush", "ack(1)", "ack(2)", "flush"), sender.posted);
    assertEquals(2, count("dedalus.requests.taken"));
    assertEquals(2, count("dedalus.steps"));
    assertEquals(4, count("dedalus.ticks"));
  }

  @Test
  void aPassWithNothingToTakeIsNoStep() {
    assertFalse(stepLoop.pass());
    assertFalse(stepLoop.pass());
    assertEquals(1, steps.size());
  }

  @Test
  void aTimerThatIsDueArrives() {
    assertFalse(stepLoop.pass());
    now = 1_000_000;
    assertEquals(0, stepLoop.nanosLeft().orElseThrow());
    assertFalse(stepLoop.pass());
    assertEquals(List.of(new Fact("beat", Row.EMPTY)), steps.getLast());
    assertEquals(1_000_000, stepLoop.nanosLeft().orElseThrow());
  }

  @Test
  void aKeyedTimerArrivesOnceItsRowHasStoodForItsPeriod() {
    assertFalse(stepLoop.pass());
    stepLoop.arrived(0, put(3));
    assertFalse(stepLoop.pass());
    now = 4_000_000;
    assertFalse(stepLoop.pass());
    assertEquals(1_000_000, stepLoop.nanosLeft().orElseThrow());
    now = 5_000_000;
    assertFalse(stepLoop.pass());
    assertTrue(steps.getLast().contains(new Fact("late", Row.of(Value.of(3)))));
  }

  @Test
  void aBlockedNodeTakesNothing() {
    assertFalse(stepLoop.pass());
    stepLoop.arrived(0, put(1));
    now = 1_000_000;
    sender.blocked = true;
    assertFalse(stepLoop.pass());
    assertEquals(1, steps.size());
    sender.blocked = false;
    assertFalse(stepLoop.pass());
    assertEquals(List.of(new Fact("beat", Row.EMPTY), put(1)), steps.getLast());
  }

  @Test
  void aStepTakesAtMostSoMany() {
    assertFalse(stepLoop.pass());
    for (int id = 0; id < StepSize.MAX + 1; id++) {
      stepLoop.arrived(0, put(id));
    }
    assertTrue(stepLoop.pass());
    assertFalse(stepLoop.pass());
    assertEquals(List.of(put(StepSize.MAX)), steps.getLast());
  }

  /** So its timers are not far behind, whatever waits. */
  @Test
  void aSlowNodeHasShortSteps() {
    assertFalse(stepLoop.pass());
    int all = StepSize.MAX;
    for (int id = 0; id < all; id++) {
      stepLoop.arrived(0, put(id));
    }
    nanosPerArrival = 100_000;
    while (stepLoop.pass()) {
      assertTrue(steps.size() < all);
    }
    int shortOnes = (int) (StepSize.NANOS / nanosPerArrival);
    assertTrue(steps.stream().skip(2).allMatch(step -> step.size() <= 2 * shortOnes + 1));
    nanosPerArrival = 0;
    steps.clear();
    for (int id = 0; id < all; id++) {
      stepLoop.arrived(0, put(id));
    }
    while (stepLoop.pass()) {
      assertTrue(steps.size() < Integer.SIZE);
    }
  }

  @Test
  void aSlowNodeHasShortStepsAfterALullToo() {
    assertFalse(stepLoop.pass());
    nanosPerArrival = 100_000;
    takeAll(StepSize.MAX);
    for (int lull = 0; lull < Integer.SIZE; lull++) {
      takeAll(1);
    }
    steps.clear();
    takeAll(StepSize.MAX);
    long longest = steps.stream().mapToLong(List::size).max().orElseThrow() * nanosPerArrival;
    assertTrue(longest <= 2 * StepSize.NANOS, longest + " ns");
  }

  @Test
  void keyedTimersThatAreAlwaysDueLeaveRoomForArrivals() {
    assertFalse(stepLoop.pass());
    nanosPerArrival = 100_000;
    for (int id = 0; id < StepSize.MAX; id++) {
      stepLoop.arrived(0, put(id));
    }
    assertFalse(stepLoop.pass());
    now += 5_000_000;
    stepLoop.arrived(0, put(-1));
    assertFalse(stepLoop.pass());
    assertEquals(put(-1), steps.getLast().getLast());
  }

  /** These start no timers. */
  private void takeAll(int arrivals) {
    for (int id = 0; id < arrivals; id++) {
      stepLoop.arrived(0, new Fact("note", Row.of(Value.of(id))));
    }
    while (stepLoop.pass()) {
      assertTrue(steps.size() < StepSize.MAX);
    }
  }

  @Test
  void behindAGateAPassTakesOneBatchAndTheFirstOneIsTheFirstStep() {
    StepLoop behind = behind(GateFixtures.ORDERED, 1, List.of());
    assertFalse(behind.pass());
    assertEquals(List.of(), taken);
    comes(
        behind, GateFixtures.end(0, 0), GateFixtures.row(1, 0, 0, 7), GateFixtures.row(1, 2, 1, 8));
    assertFalse(behind.pass());
    assertEquals(List.of(StepBatch.EMPTY), taken);
    comes(behind, GateFixtures.row(1, 3, -1, 8), GateFixtures.end(1, 3), GateFixtures.end(2, 0));
    assertTrue(behind.pass());
    assertEquals(
        new StepBatch(
            List.of(
                new Entry(0, Kind.PASSES, "behind::put", Row.of(Value.of(7))),
                new Entry(2, Kind.COMES, "behind::put", Row.of(Value.of(8))),
                new Entry(3, Kind.GOES, "behind::put", Row.of(Value.of(8))))),
        taken.getLast());
    assertFalse(behind.pass());
    assertEquals(3, taken.size());
  }

  @Test
  void behindAnAcknowledgedGateArrivalsHaveStepsOfTheirOwn() {
    StepLoop behind = behind(GateFixtures.ACKNOWLEDGED, 1, List.of());
    behind.arrived(0, put(1));
    assertFalse(behind.pass());
    assertEquals(List.of(), steps);
    comes(behind, GateFixtures.end(0, 0));
    assertFalse(behind.pass());
    assertEquals(List.of(List.of(), List.of(put(1))), steps);
    assertEquals(List.of("flush", "store-0-0 0 taken", "ack(1)", "flush"), sender.posted);
  }

  @Test
  void aFrozenNodeTakesNeitherArrivalsNorTimersAndKeepsPeersFromSendingWithoutLimit() {
    StepLoop behind = behind(GateFixtures.ACKNOWLEDGED, 2, List.of(new TimerSpec("beat", 1, 0)));
    comes(behind, GateFixtures.end(0, 0));
    assertFalse(behind.pass());
    now = 1_000_000;
    for (int id = 0; id < StepSize.MAX; id++) {
      assertFalse(sender.held);
      behind.arrived(0, put(id));
    }
    assertFalse(behind.pass());
    assertEquals(1, steps.size());
    assertEquals(OptionalLong.empty(), behind.nanosLeft());
    assertTrue(sender.held);
    assertEquals(1, registry.get("dedalus.gate.batches.outstanding").gauge().value());
    comes(behind, GateFixtures.released(0));
    assertTrue(behind.pass());
    assertEquals(new Fact("beat", Row.EMPTY), steps.getLast().getFirst());
    assertFalse(sender.held);
    assertEquals(0, registry.get("dedalus.gate.batches.outstanding").gauge().value());
  }

  @Test
  void aTimerThatIsDueComesBeforeFurtherBatchesOfAFrozenNode() {
    StepLoop behind = behind(GateFixtures.ACKNOWLEDGED, 2, List.of(new TimerSpec("beat", 1, 0)));
    comes(behind, GateFixtures.end(0, 0));
    assertFalse(behind.pass());
    now = 1_000_000;
    comes(behind, GateFixtures.end(1, 0));
    assertFalse(behind.pass());
    assertEquals(1, steps.size());
    comes(behind, GateFixtures.released(0));
    assertTrue(behind.pass());
    assertEquals(List.of(List.of(), List.of(new Fact("beat", Row.EMPTY))), steps);
    assertFalse(behind.pass());
    assertEquals(3, steps.size());
  }

  private StepLoop behind(Gate gate, int nodes, List<TimerSpec> timers) {
    return agent(
        timers,
        new DownstreamGateEnd(gate, List.of("store-0-0"), nodes, sender, sender, Long.MAX_VALUE));
  }

  private static void comes(StepLoop stepLoop, Fact... facts) {
    for (Fact fact : facts) {
      stepLoop.cameThroughGate("store-0-0", fact);
    }
  }

  @Test
  void carriedRowsAreAMetric() {
    stepLoop.publish();
    assertEquals(7, registry.get("dedalus.rows.carried").tag("relation", "stored").gauge().value());
  }

  private double count(String metric) {
    return registry.get(metric).functionCounter().count();
  }

  private static Fact put(long id) {
    return new Fact("put", Row.of(Value.of(id)));
  }

  /** Answers each arrival. */
  private final class Echo implements RuleExecutor {
    private final KeyedTimers timers = new KeyedTimers(Map.of("late", 5L));

    @Override
    public Stepped step(List<Fact> arrivals, StepBatch batch, int most) {
      steps.add(arrivals);
      taken.add(batch);
      now += nanosPerArrival * arrivals.size();
      timers.changed(
          arrivals.stream()
              .filter(fact -> fact.relation().equals("put"))
              .map(fact -> new TimerRowChange("late", fact.row(), fact.row(), true))
              .toList());
      return new Stepped(
          arrivals.stream()
              .map(fact -> new Message("ack", new NodeValue("peer", 0), fact.row()))
              .toList(),
          0,
          List.of(),
          new StepCounts(2, arrivals.size(), new LinkedHashMap<>()));
    }

    @Override
    public RowTimers timers() {
      return timers;
    }

    @Override
    public Map<String, Long> rowsCarried() {
      return Map.of("stored", 7L);
    }

    @Override
    public boolean holds(String relation) {
      return false;
    }
  }
}
