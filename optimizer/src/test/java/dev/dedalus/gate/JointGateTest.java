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
  private JointCoordinator coordinator = coordinator();
  private JointPartition<String> partition = partition(true);

  private static Journal journal(Set<Fact> rows) {
    return (fact, isInsertion) -> assertTrue(isInsertion ? rows.add(fact) : rows.remove(fact));
  }

  private JointCoordinator coordinator() {
    return new JointCoordinator(
        PLACEMENT,
        GATE,
        ofCoordinator,
        journal(ofCoordinator),
        (_, row) -> down.add(row),
        () -> elapsedMillis);
  }

  private JointPartition<String> partition(boolean hasFile) {
    return new JointPartition<>(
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
    coordinator.recover();
    deliver();
  }

  private JointPartition.JointStep prepare(Optional<ClockReading> clock) {
    coordinator.stepped(List.of(BATCH), clock);
    deliver();
    JointPartition.JointStep step = partition.join();
    assertFalse(coordinator.mayCommit());
    partition.vote(true);
    deliver();
    assertTrue(coordinator.mayCommit() && partition.isFrozen() && !partition.mayStep());
    return step;
  }

  private void commit() {
    coordinator.commit();
    deliver();
    assertTrue(partition.commit().isPresent());
    deliver();
    assertEquals(0, coordinator.outstanding());
  }

  @Test
  void onlyTheCoordinatorsRecordMakesAPreparedStepCount() {
    restart(true);
    var _ = prepare(Optional.empty());
    restart(true);
    assertFalse(partition.mustReplay());

    var _ = prepare(Optional.empty());
    coordinator.commit();
    assertThrows(OutboxMismatchException.class, () -> restart(false));
    restart(true);
    assertTrue(partition.mustReplay() && !coordinator.mayStep());
    partition.replay(journal(ofPartition));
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
    coordinator.stepped(List.of(), Optional.empty());
    assertTrue(coordinator.mayStep() && down.isEmpty());
  }

  @Test
  void thePartitionsElapsedIsTheCoordinatorsAndNeverFalls() {
    ClockReading own = new ClockReading(77, 999);
    restart(true);
    var _ = prepare(Optional.empty());
    commit();

    Optional<ClockReading> ofStep = Optional.of(new ClockReading(1, 100));
    assertEquals(new JointPartition.JointStep(List.of(BATCH), ofStep), prepare(ofStep));
    partition.requestBarrier("early");
    deliver();
    assertEquals(Optional.empty(), partition.covered());
    elapsedMillis = 105;
    commit();
    assertEquals(Optional.of("early"), partition.covered());
    assertEquals(new ClockReading(77, 105), partition.localClock(own));

    var _ = prepare(Optional.empty());
    elapsedMillis = 120;
    commit();
    assertEquals(new ClockReading(77, 120), partition.localClock(own));
  }
}
