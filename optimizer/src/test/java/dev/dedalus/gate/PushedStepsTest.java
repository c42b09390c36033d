package dev.dedalus.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The coordinator of a joint gate that pushes and logs an event, whose rule reads a table. */
class PushedStepsTest {
  private static final String PROGRAM =
      """
      program stamps;
      request raise(id: int, e: int);
      request put(id: int, k: int);
      component store {
        table epoch(e: int);
        table stamp(k: int);
        epoch(e) :+ raise(_, _, e).
        event(k) :- put(_, _, k).
        stamp(k) :+ event(k), epoch(k).
      }
      """;
  private static final Step STEP =
      Step.moving("joint-decoupling", "store", List.of("r1", "r2"), "up")
          .withLinks(new Step.Links(List.of(), List.of("event"), List.of()));
  private static final Placement PLACEMENT =
      ((Replay.Followed) Replay.of(Programs.checked(PROGRAM).logged(), List.of(STEP)))
          .replay()
          .placement();
  private static final Gate GATE = PLACEMENT.gates().getFirst();
  private static final StepBatch EVENT =
      new StepBatch(
          List.of(new StepBatch.Entry(0, StepBatch.Kind.PASSES, "up::event", Row.of(Value.of(1)))));

  private final List<Row> stream = new ArrayList<>();
  private final Set<Fact> wal = new HashSet<>();
  private KeyedUpstream coordinator = start();
  private int commits;

  private KeyedUpstream start() {
    KeyedUpstream started =
        new KeyedUpstream(
            PLACEMENT,
            GATE,
            List.copyOf(wal),
            (fact, isInsertion) -> assertTrue(isInsertion ? wal.add(fact) : wal.remove(fact)),
            (_, row) -> stream.add(row),
            Long.MAX_VALUE,
            () -> 0);
    stream.clear();
    started.resend();
    return started;
  }

  private static StepBatch epochs(int first, int end) {
    return new StepBatch(
        IntStream.range(first, end)
            .mapToObj(epoch ->
                new StepBatch.Entry(0, StepBatch.Kind.COMES, "up::epoch", Row.of(Value.of(epoch))))
            .toList());
  }

  private void commit(StepBatch batch) {
    coordinator.stepped(List.of(batch));
    coordinator.received(0, MessageKind.VOTE.signal(0));
    coordinator.commit();
    assertFalse(coordinator.mayStep());
    coordinator.received(0, MessageKind.TAKEN.signal(++commits));
    assertTrue(coordinator.mayStep());
  }

  @BeforeEach
  void recover() {
    coordinator.received(0, MessageKind.RECOVERED.signal(0));
  }

  @Test
  void aReplayBeginsWithTheTablesThatTheBatchHasRead() {
    commit(epochs(0, 2));
    coordinator.stepped(List.of(EVENT));
    assertFalse(coordinator.isOpen());
    coordinator = start();
    KeyedDownstream<Void> partition =
        new KeyedDownstream<>(PLACEMENT, GATE, 0, List.of(), (_, _) -> {}, _ -> false, _ -> {});
    stream.forEach(partition::received);
    List<StepBatch> steps = new ArrayList<>();
    partition.missing().orElseThrow().replay(steps::add);
    assertEquals(List.of(epochs(0, 2), EVENT), steps);
  }

  @Test
  void withTooManyOfThoseRowsEveryStepIsJoint() {
    commit(epochs(0, KeyedUpstream.CONTEXT_ROWS_MAX));
    coordinator.stepped(List.of(EVENT));
    assertFalse(coordinator.isOpen());
    coordinator.received(0, MessageKind.TAKEN.signal(++commits));
    commit(epochs(-1, 0));
    coordinator.stepped(List.of(EVENT));
    assertTrue(coordinator.isOpen());
  }
}
