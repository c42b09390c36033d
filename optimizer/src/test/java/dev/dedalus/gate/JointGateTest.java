package dev.dedalus.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A coordinator and one partition, connected by queues. */
class JointGateTest {
  private static final String PROGRAM =
      """
      program stamps;
      request raise(id: int, e: int);
      request put(id: int, k: int);
      component store {
        table epoch(e: int);
        table stamp(k: int, e: int, t: int);
        epoch(e)       :+ raise(_, _, e).
        stamp(k, e, t) :+ put(_, _, k), epoch(e), self::clock(_, t).
      }
      """;
  private static final Placement PLACEMENT =
      ((Replay.Followed)
              Replay.of(
                  Programs.checked(PROGRAM).logged(),
                  List.of(Step.moving("joint-decoupling", "store", List.of("r1"), "up"))))
          .replay()
          .placement();
  private static final Gate GATE = PLACEMENT.gates().getFirst();
  private static final StepBatch BATCH =
      new StepBatch(
          List.of(new StepBatch.Entry(1, StepBatch.Kind.COMES, "up::epoch", Row.of(Value.of(5)))));

  private final Deque<Row> down = new ArrayDeque<>();
  private final Deque<Row> up = new ArrayDeque<>();
  private final Set<Fact> ofCoordinator = new HashSet<>();
  private final Set<Fact> ofPartition = new HashSet<>();
  private long elapsedMillis;
  private KeyedUpstream coordinator = coordinator();
  private KeyedDownstream<String> partition = partition(true);

  private static Journal journal(Set<Fact> rows) {
    return (fact, isInsertion) -> assertTrue(isInsertion ? rows.add(fact) : rows.remove(fact));
  }

  private KeyedUpstream coordinator() {
    return new KeyedUpstream(
        PLACEMENT,
        GATE,
        ofCoordinator,
        journal(ofCoordinator),
        (_, row) -> down.add(row),
        Long.MAX_VALUE,
        () -> elapsedMillis);
  }

  private KeyedDownstream<String> partition(boolean hasFile) {
    return new KeyedDownstream<>(
        PLACEMENT, GATE, 0, ofPartition, journal(ofPartition), _ -> hasFile, up::add);
  }

  private void deliver() {
    while (!down.isEmpty() || !up.isEmpty()) {
      if (down.isEmpty()) {
        coordinator.received(0, up.remove());
      } else {
        partition.received(down.remove());
        partition.acknowledge();
      }
    }
  }

  private void restart(boolean hasFile) {
    down.clear();
    up.clear();
    coordinator = coordinator();
    partition = partition(hasFile);
    coordinator.resend();
    deliver();
  }

  /** Returns the clock with which the partition has run the step. */
  private Optional<ClockReading> prepare(Optional<ClockReading> clock) {
    coordinator.setClock(clock);
    coordinator.stepped(List.of(BATCH));
    deliver();
    assertTrue(partition.mayJoin());
    assertFalse(partition.join());
    assertEquals(Optional.of(BATCH), partition.next());
    assertFalse(coordinator.mayCommit());
    assertTrue(partition.mustVote() && partition.vote(true).isPresent());
    deliver();
    assertTrue(coordinator.mayCommit() && partition.isFrozen() && !partition.mayStep());
    return partition.takeClock(Optional::empty);
  }

  private void commit() {
    coordinator.commit();
    deliver();
    assertTrue(partition.commit().isPresent());
    partition.acknowledge();
    assertEquals(Optional.empty(), partition.next());
    deliver();
    assertEquals(0, coordinator.unacknowledgedBatches());
  }

  @Test
  void onlyTheCoordinatorsRecordMakesAPreparedStepCount() {
    restart(true);
    var _ = prepare(Optional.empty());
    restart(true);
    assertEquals(Optional.empty(), partition.missing());

    var _ = prepare(Optional.empty());
    coordinator.commit();
    String error =
        String.valueOf(
            assertThrows(OutboxMismatchException.class, () -> restart(false)).getMessage());
    assertTrue(error.contains("file `prepared`"), error);
    restart(true);
    assertEquals(OptionalLong.of(1), partition.missing().orElseThrow().prepared());
    assertFalse(coordinator.mayStep());
    assertEquals(1, partition.replayed(journal(ofPartition)));
    assertEquals(ofCoordinator, ofPartition);
  }

  @Test
  void aCoordinatorThatIsBehindHasLostItsDisk() {
    restart(true);
    var _ = prepare(Optional.empty());
    commit();
    ofCoordinator.clear();
    assertThrows(OutboxMismatchException.class, () -> restart(true));
  }

  @Test
  void aStepWithoutABatchIsLocal() {
    restart(true);
    var _ = prepare(Optional.empty());
    commit();
    coordinator.stepped(List.of());
    assertTrue(coordinator.mayStep() && down.isEmpty());
  }

  @Test
  void thePartitionsElapsedIsTheCoordinatorsAndNeverFalls() {
    ClockReading own = new ClockReading(77, 999);
    restart(true);
    var _ = prepare(Optional.empty());
    commit();

    Optional<ClockReading> ofStep = Optional.of(new ClockReading(1, 100));
    assertEquals(ofStep, prepare(ofStep));
    partition.requestBarrier("early");
    deliver();
    assertEquals(Optional.empty(), partition.covered());
    elapsedMillis = 105;
    commit();
    assertEquals(Optional.of("early"), partition.covered());
    assertEquals(
        Optional.of(new ClockReading(77, 105)), partition.takeClock(() -> Optional.of(own)));

    var _ = prepare(Optional.empty());
    elapsedMillis = 120;
    commit();
    assertEquals(
        Optional.of(new ClockReading(77, 120)), partition.takeClock(() -> Optional.of(own)));
  }
}
