package dev.dedalus.gate;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The end of a joint gate at one partition (docs/internals/joint-steps.md). From {@link #join}
 * until {@link #commit}, the partition is frozen: the host must take no other step, send none of
 * the step's messages, and keep the step's changes out of its WAL. Used by one thread.
 *
 * @param <A> how the host describes all arrivals that it has received up to some moment
 */
public final class JointPartition<A> implements BarrierRequests<A> {
  private final BatchCodec codec;
  private final AppliedNumber applied;
  private final Journal journal;
  private final LongPredicate hasPrepared;
  private final Consumer<Row> feedback;
  private final boolean hasBarriers;

  private final List<List<BytesValue>> batches = new ArrayList<>();
  private List<BytesValue> chunks = new ArrayList<>();
  private OptionalLong wallMillis = OptionalLong.empty();

  /** The {@code elapsed} of a step that the coordinator has asked for, and that has not run. */
  private OptionalLong joining = OptionalLong.empty();

  private Phase phase = Phase.STARTING;
  private boolean isPrepared;
  private boolean hasStarted;
  private long elapsedMillis = Long.MIN_VALUE;
  private Optional<A> awaited = Optional.empty();
  private Optional<A> covered = Optional.empty();

  private enum Phase {
    STARTING,
    REPLAYING,
    RECOVERED,
    IDLE,
    STEPPING,
    VOTED,
    COMMITTED
  }

  /**
   * A partition's share of a joint step.
   *
   * @param batches one for each step of the host; at least one
   * @param clock accompanies the first batch
   */
  public record JointStep(List<StepBatch> batches, Optional<ClockReading> clock) {}

  /**
   * Creates the end for a new incarnation.
   *
   * @param stored the gate's rows in the WAL
   * @param hasPrepared whether the host has the prepared changes with a number
   * @param feedback stages a row of {@link Gate#feedback} for the coordinator
   */
  public JointPartition(
      Placement placement,
      Gate gate,
      int partition,
      Collection<Fact> stored,
      Journal journal,
      LongPredicate hasPrepared,
      Consumer<Row> feedback) {
    this.codec = new BatchCodec(placement, gate);
    this.applied = new AppliedNumber(gate, partition, stored);
    this.journal = journal;
    this.hasPrepared = hasPrepared;
    this.feedback = feedback;
    this.hasBarriers = placement.hasBarriers(gate);
  }

  /**
   * Handles a row of {@link Gate#stream}.
   *
   * @throws OutboxMismatchException if one of the two nodes has lost writes
   * @throws IllegalStateException if the message violates the protocol; the node must stop
   */
  public void received(Row message) {
    MessageKind kind = MessageKind.of(message);
    long number = MessageKind.integer(message, 1);
    KeyedDownstream.require(expects(kind), kind, number);
    switch (kind) {
      case OUTBOX_END -> recover(number);
      case BATCH -> {
        chunks.add((BytesValue) message.get(3));
        if (message.get(2).equals(Value.of(false))) {
          batches.add(chunks);
          chunks = new ArrayList<>();
        }
      }
      case CLOCK -> wallMillis = OptionalLong.of(number);
      case JOIN -> joining = OptionalLong.of(number);
      case COMMIT -> {
        phase = Phase.COMMITTED;
        elapsedMillis = number;
      }
      case MARKER -> {
        covered = awaited;
        awaited = Optional.empty();
        elapsedMillis = number;
      }
      default -> throw new AssertionError(kind);
    }
  }

  private boolean expects(MessageKind kind) {
    boolean isBetweenSteps = (phase == Phase.IDLE || phase == Phase.COMMITTED) && joining.isEmpty();
    return switch (kind) {
      case OUTBOX_END -> phase == Phase.STARTING;
      case BATCH, CLOCK -> isBetweenSteps;
      case JOIN -> isBetweenSteps && !batches.isEmpty();
      case COMMIT -> phase == Phase.VOTED;
      case MARKER -> isBetweenSteps && awaited.isPresent();
      case RESENT, TAKEN, BARRIER, RECOVERED, VOTE, PING, PONG -> false;
    };
  }

  private void recover(long committed) {
    if (committed == applied.get()) {
      phase = Phase.RECOVERED;
    } else if (committed == nextNumber() && hasPrepared.test(committed)) {
      phase = Phase.REPLAYING;
    } else {
      throw new OutboxMismatchException(applied.get(), committed, committed);
    }
  }

  /** The number of the next changes that the partition prepares. */
  public long nextNumber() {
    return applied.get() + 1;
  }

  /** Whether the partition's durable rows may still change before its first step. */
  public boolean isRecovering() {
    return phase.compareTo(Phase.IDLE) < 0;
  }

  /** Whether the changes with the {@link #nextNumber} have committed before a crash. */
  public boolean mustReplay() {
    return phase == Phase.REPLAYING;
  }

  /**
   * Records that they are applied. The host must write them together with the journal's changes.
   */
  public void replay(Journal ofReplay) {
    applied.raise(nextNumber(), ofReplay);
    phase = Phase.RECOVERED;
  }

  /** Tells the coordinator that the recovery has ended, if it has. */
  public void acknowledge() {
    if (phase == Phase.RECOVERED) {
      phase = Phase.IDLE;
      feedback.accept(MessageKind.RECOVERED.feedback(applied.get()));
    }
  }

  /** Whether the partition may take a step with its own arrivals. */
  public boolean mayStep() {
    return hasStarted && phase == Phase.IDLE;
  }

  /** Returns the clock of such a step. With barriers, it has the coordinator's {@code elapsed}. */
  public ClockReading localClock(ClockReading own) {
    return hasBarriers ? new ClockReading(own.wallMillis(), elapsedMillis) : own;
  }

  /** Whether a joint step can begin. The host may take its own steps first. */
  public boolean mayJoin() {
    return phase == Phase.IDLE && joining.isPresent();
  }

  /** Freezes the partition, and returns the step that the host must run before it votes. */
  public JointStep join() {
    long elapsed = joining.orElseThrow();
    JointStep step =
        new JointStep(
            batches.stream().map(codec::decode).toList(),
            wallMillis.stream().mapToObj(wall -> new ClockReading(wall, elapsed)).findFirst());
    batches.clear();
    wallMillis = OptionalLong.empty();
    joining = OptionalLong.empty();
    phase = Phase.STEPPING;
    return step;
  }

  /**
   * Votes for the step that has run.
   *
   * @param prepares whether it has durable changes. The host must then store them under the {@link
   *     #nextNumber}, durably, before the vote leaves.
   */
  public void vote(boolean prepares) {
    phase = Phase.VOTED;
    isPrepared = prepares;
    feedback.accept(MessageKind.VOTE.feedback(prepares ? nextNumber() : 0));
  }

  /** Whether the partition's rows have changes that may never commit. */
  public boolean isFrozen() {
    return phase.compareTo(Phase.IDLE) > 0;
  }

  /** Whether the coordinator has committed the step. */
  public boolean mayCommit() {
    return phase == Phase.COMMITTED;
  }

  /**
   * Ends a step that {@link #mayCommit}. The host may then send its messages.
   *
   * @return the number of the prepared changes, which the host must write together with those of
   *     the journal
   */
  public OptionalLong commit() {
    phase = Phase.IDLE;
    hasStarted = true;
    feedback.accept(MessageKind.TAKEN.feedback(0));
    if (!isPrepared) {
      return OptionalLong.empty();
    }
    applied.raise(nextNumber(), journal);
    return OptionalLong.of(applied.get());
  }

  @Override
  public boolean mayRequestBarrier() {
    return hasStarted && awaited.isEmpty();
  }

  @Override
  public void requestBarrier(A arrivals) {
    awaited = Optional.of(arrivals);
    feedback.accept(MessageKind.BARRIER.feedback(0));
  }

  @Override
  public Optional<A> covered() {
    return covered;
  }

  /** Describes the state that is not in the WAL. Equal texts mean equal states. */
  @Override
  public String toString() {
    return List.of(
            phase,
            batches,
            chunks,
            wallMillis,
            joining,
            isPrepared,
            hasStarted,
            elapsedMillis,
            awaited,
            covered)
        .toString();
  }
}
