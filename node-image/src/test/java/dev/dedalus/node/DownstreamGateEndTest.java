package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.evaluate.StepBatch.Kind;
import dev.dedalus.node.gate.DownstreamGateEnd;
import dev.dedalus.node.gate.GateEnd;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DownstreamGateEndTest {
  private static final Optional<StepBatch> NONE = Optional.empty();

  private final RecordingSender sender = new RecordingSender();
  private final DownstreamGateEnd single = behind(1, "store-0-0");
  private final DownstreamGateEnd many = behind(2, "store-0-0");

  private DownstreamGateEnd behind(int nodes, String... before) {
    return new DownstreamGateEnd(
        GateFixtures.ACKNOWLEDGED, List.of(before), nodes, sender, sender, Long.MAX_VALUE);
  }

  private static Entry passes(int tick, long id) {
    return new Entry(tick, Kind.PASSES, "behind::put", Row.of(Value.of(id)));
  }

  /** A batch of one row comes. */
  private static void comes(DownstreamGateEnd gate, String from, long number, long id) {
    gate.arrived(from, GateFixtures.row(number, 0, 0, id));
    gate.arrived(from, GateFixtures.end(number, 1));
  }

  private static Optional<StepBatch> batch(long id) {
    return Optional.of(new StepBatch(List.of(passes(0, id))));
  }

  /** A batch comes and has its step, which sends something. */
  private static void steps(DownstreamGateEnd gate, long number) {
    comes(gate, "store-0-0", number, number);
    assertEquals(batch(number), gate.take(false));
    gate.stepped(List.of(), GateFixtures.sends(number), 0);
  }

  @Test
  void anOrderedGateNeitherTakesArrivalsNorAnswers() {
    DownstreamGateEnd gate =
        new DownstreamGateEnd(
            GateFixtures.ORDERED, List.of("store-0-0"), 1, sender, sender, Long.MAX_VALUE);
    steps(gate, 0);
    assertFalse(gate.takesArrivals());
    assertEquals(List.of("ack(0)"), sender.taken());
  }

  @Test
  void takesNothingBeforeTheFirstBatchAndArrivalsAfterIt() {
    assertFalse(single.takesArrivals());
    assertEquals(NONE, single.take(true));
    comes(single, "store-0-0", 0, 7);
    assertEquals(batch(7), single.take(true));
    assertEquals(List.of(), sender.taken());
    single.stepped(List.of(), GateFixtures.sends(1), 0);
    assertEquals(List.of("store-0-0 0 taken", "ack(1)"), sender.taken());
    assertTrue(single.takesArrivals());
    single.stepped(List.of(), GateFixtures.sends(2), 0);
    assertEquals(List.of("ack(2)"), sender.taken());
  }

  @Test
  void whatIsSealedGoesAheadOfTheAcknowledgement() {
    DownstreamGateEnd gate =
        new DownstreamGateEnd(
            GateFixtures.SEALED, List.of("store-0-0"), 2, sender, sender, Long.MAX_VALUE);
    comes(gate, "store-0-0", 0, 7);
    assertEquals(batch(7), gate.take(false));
    gate.stepped(
        List.of(), List.of(GateFixtures.log(3, 1, 2), GateFixtures.sends(5).getFirst()), 0);
    assertEquals(List.of("store-0-0 0 log(3, {1, 2})", "store-0-0 0 taken"), sender.taken());
    gate.arrived("store-0-0", GateFixtures.released(0));
    assertEquals(NONE, gate.take(false));
    assertEquals(List.of("ack(5)"), sender.taken());
  }

  @Test
  void eachBatchIsTakenAloneWhetherArrivalsWaitOrNot() {
    steps(single, 0);
    comes(single, "store-0-0", 1, 8);
    comes(single, "store-0-0", 2, 9);
    assertEquals(batch(8), single.take(true));
    single.stepped(List.of(), List.of(), 0);
    assertTrue(single.hasMore(true));
    assertEquals(batch(9), single.take(true));
    single.stepped(List.of(), List.of(), 0);
    assertFalse(single.hasMore(true));
    assertEquals(NONE, single.take(true));
  }

  @Test
  void theFirstBatchesOfAllBeforeAreOneStep() {
    DownstreamGateEnd gate = behind(1, "store-0-0", "store-0-1");
    comes(gate, "store-0-1", 0, 8);
    comes(gate, "store-0-1", 1, 9);
    assertEquals(NONE, gate.take(true));
    assertFalse(gate.takesArrivals());
    assertFalse(gate.hasMore(false));
    comes(gate, "store-0-0", 0, 7);
    assertEquals(Optional.of(new StepBatch(List.of(passes(0, 7), passes(0, 8)))), gate.take(true));
    gate.stepped(List.of(), List.of(), 0);
    assertEquals(List.of("store-0-0 0 taken", "store-0-1 0 taken"), sender.taken());
    assertEquals(batch(9), gate.take(true));
  }

  @Test
  void theCombinedFirstBatchIsInTheOrderOfItsTicks() {
    DownstreamGateEnd gate = behind(1, "store-0-0", "store-0-1");
    gate.arrived("store-0-0", GateFixtures.row(0, 1, 0, 7));
    gate.arrived("store-0-0", GateFixtures.end(0, 1));
    comes(gate, "store-0-1", 0, 8);
    assertEquals(Optional.of(new StepBatch(List.of(passes(0, 8), passes(1, 7)))), gate.take(true));
  }

  @Test
  void nodesBeforeHaveTheirTurns() {
    DownstreamGateEnd gate = behind(1, "store-0-0", "store-0-1");
    comes(gate, "store-0-0", 0, 0);
    comes(gate, "store-0-1", 0, 0);
    assertTrue(gate.take(true).isPresent());
    gate.stepped(List.of(), List.of(), 0);
    comes(gate, "store-0-0", 1, 1);
    comes(gate, "store-0-0", 2, 2);
    comes(gate, "store-0-1", 1, 11);
    assertEquals(batch(1), gate.take(true));
    assertEquals(batch(11), gate.take(true));
    assertEquals(batch(2), gate.take(true));
  }

  @Test
  void oneOfManyIsFrozenUntilAllHaveTakenTheBatch() {
    steps(many, 0);
    assertEquals(List.of("store-0-0 0 taken"), sender.taken());
    assertFalse(many.takesArrivals());
    many.arrived("store-0-0", GateFixtures.released(0));
    assertEquals(NONE, many.take(true));
    assertEquals(List.of("ack(0)"), sender.taken());
    assertTrue(many.takesArrivals());
    assertEquals(0, many.outstanding());
  }

  @Test
  void aFrozenOneTakesFurtherBatchesAndThawsAfterTheLast() {
    steps(many, 0);
    steps(many, 1);
    assertEquals(List.of("store-0-0 0 taken", "store-0-0 1 taken"), sender.taken());
    many.arrived("store-0-0", GateFixtures.released(0));
    assertEquals(NONE, many.take(false));
    assertEquals(List.of("ack(0)"), sender.taken());
    assertFalse(many.takesArrivals());
    many.arrived("store-0-0", GateFixtures.released(1));
    assertEquals(NONE, many.take(false));
    assertEquals(List.of("ack(1)"), sender.taken());
    assertTrue(many.takesArrivals());
  }

  @Test
  void arrivalsThatWaitComeBetweenBatches() {
    steps(many, 0);
    comes(many, "store-0-0", 1, 8);
    assertEquals(NONE, many.take(true));
    assertFalse(many.hasMore(true));
    assertTrue(many.hasMore(false));
    many.arrived("store-0-0", GateFixtures.released(0));
    assertEquals(NONE, many.take(true));
    assertTrue(many.takesArrivals());
    many.stepped(List.of(), GateFixtures.sends(5), 0);
    assertTrue(many.hasMore(true));
    assertEquals(batch(8), many.take(true));
    assertEquals(List.of("store-0-0 0 taken", "ack(0)", "ack(5)"), sender.taken());
  }

  @Test
  void whatIsOutOfOrderStopsTheNode() {
    for (DownstreamGateEnd gate : List.of(single, many)) {
      assertThrows(
          IllegalStateException.class, () -> gate.arrived("store-0-1", GateFixtures.end(0, 0)));
      gate.arrived("store-0-0", GateFixtures.released(0));
      assertThrows(IllegalStateException.class, () -> gate.take(true));
    }
  }

  @Test
  void aFrozenNodeThatHoldsTooManyBytesTakesNoFurtherBatch() {
    GateEnd gate =
        new DownstreamGateEnd(
            GateFixtures.ACKNOWLEDGED, List.of("store-0-0"), 2, sender, sender, 10_000);
    List.of(GateFixtures.end(0, 0), GateFixtures.row(1, 0, 0, 7), GateFixtures.end(1, 1))
        .forEach(fact -> gate.arrived("store-0-0", fact));
    assertTrue(gate.take(false).isPresent());
    gate.stepped(List.of(), List.of(GateFixtures.large(10_000)), 0);
    assertTrue(gate.take(false).isEmpty() && !gate.hasMore(false) && gate.queuedBytes() > 0);
    gate.arrived("store-0-0", GateFixtures.released(0));
    assertTrue(gate.take(false).isPresent());
    assertEquals(0, gate.queuedBytes() + gate.heldBytes());
  }

  @Test
  void aGapOrARepeatStopsTheNode() {
    Gate gate = GateFixtures.ORDERED;
    for (var wrong :
        List.of(
            List.of(GateFixtures.end(1, 0)),
            List.of(GateFixtures.end(0, 1)),
            List.of(GateFixtures.end(0, 0), GateFixtures.end(0, 0)),
            List.of(GateFixtures.row(0, 0, 1, 7), GateFixtures.end(0, 2)),
            List.of(GateFixtures.row(1, 0, 1, 7)))) {
      GateEnd reader =
          new DownstreamGateEnd(gate, List.of("store-0-0"), 1, sender, sender, Long.MAX_VALUE);
      assertThrows(
          IllegalStateException.class,
          () -> wrong.forEach(fact -> reader.arrived("store-0-0", fact)),
          wrong.toString());
    }
  }
}
