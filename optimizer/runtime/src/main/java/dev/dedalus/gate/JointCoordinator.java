package dev.dedalus.gate;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The upstream end of a joint gate (docs/internals/joint-steps.md). It commits each step that has a
 * batch in two phases, with the partitions that get its rows. Used by one thread.
 *
 * <p>While a step {@link #isOpen}, the host must neither write its changes nor send its messages.
 */
public final class JointCoordinator {
  private final Part downstream;
  private final BatchCodec codec;
  private final Journal journal;
  private final KeyedUpstream.Streams streams;
  private final LongSupplier elapsedMillis;
  private final List<Lane> lanes = new ArrayList<>();
  private boolean isOpen;
  private boolean hasStarted;

  private enum State {
    RECOVERING,
    IDLE,
    JOINING,
    VOTED,
    /** It has voted, and has durable changes. */
    PREPARED
  }

  private static final class Lane {
    final AppliedNumber committed;
    State state = State.RECOVERING;
    int unacknowledged;
    boolean awaitsMarker;

    Lane(AppliedNumber committed) {
      this.committed = committed;
    }
  }

  /**
   * Creates the end for a new incarnation.
   *
   * @param stored the gate's rows in the WAL
   * @param elapsedMillis reads {@code elapsed}, only if the gate has barriers
   */
  public JointCoordinator(
      Placement placement,
      Gate gate,
      Collection<Fact> stored,
      Journal journal,
      KeyedUpstream.Streams streams,
      LongSupplier elapsedMillis) {
    this.downstream = placement.part(gate.to());
    this.codec = new BatchCodec(placement, gate);
    this.journal = journal;
    this.streams = streams;
    this.elapsedMillis = placement.hasBarriers(gate) ? elapsedMillis : () -> 0;
    for (int partition = 0; partition < downstream.partitions(); partition++) {
      lanes.add(new Lane(new AppliedNumber(gate, partition, stored)));
    }
  }

  /** Tells each partition its last commit. Call this once, when the restart group has formed. */
  public void recover() {
    for (int partition = 0; partition < lanes.size(); partition++) {
      streams.send(partition, MessageKind.OUTBOX_END.signal(lanes.get(partition).committed.get()));
    }
  }

  /**
   * Handles a row of {@link Gate#feedback}, between two steps.
   *
   * @throws IllegalStateException if the message violates the protocol; the node must stop
   */
  public void received(int partition, Row message) {
    Lane lane = lanes.get(partition);
    MessageKind kind = MessageKind.of(message);
    long number = MessageKind.integer(message, 1);
    long last = lane.committed.get();
    if (kind == MessageKind.RECOVERED && lane.state == State.RECOVERING && number == last) {
      lane.state = State.IDLE;
    } else if (kind == MessageKind.VOTE
        && lane.state == State.JOINING
        && (number == 0 || number == last + 1)) {
      lane.state = number == 0 ? State.VOTED : State.PREPARED;
    } else if (kind == MessageKind.TAKEN && lane.unacknowledged > 0) {
      lane.unacknowledged--;
    } else if (kind == MessageKind.BARRIER && hasStarted && !lane.awaitsMarker) {
      lane.awaitsMarker = true;
      answerBarrier(partition);
    } else {
      throw kind.unexpectedFrom(partition, number);
    }
  }

  private void answerBarrier(int partition) {
    Lane lane = lanes.get(partition);
    if (lane.awaitsMarker && !isOpen) {
      lane.awaitsMarker = false;
      streams.send(partition, MessageKind.MARKER.signal(elapsedMillis.getAsLong()));
    }
  }

  /** Whether the node may run a step, including its first. */
  public boolean mayStep() {
    return !isOpen && (hasStarted || !hasAny(State.RECOVERING));
  }

  private boolean hasAny(State state) {
    return lanes.stream().anyMatch(lane -> lane.state == state);
  }

  /**
   * Opens a joint step, if a step has rows for some partition. All partitions join the first step.
   *
   * @param batches those of the step, and of the rows that it has forgotten
   * @param clock the reading that accompanied the step's arrivals, if the partitions read the clock
   */
  public void stepped(List<StepBatch> batches, Optional<ClockReading> clock) {
    boolean isFirst = !hasStarted;
    hasStarted = true;
    List<StepBatch> all = isFirst && batches.isEmpty() ? List.of(StepBatch.EMPTY) : batches;
    List<List<List<Entry>>> divided = all.stream().map(this::divide).toList();
    for (int partition = 0; partition < lanes.size() && !all.isEmpty(); partition++) {
      int index = partition;
      List<List<Entry>> own = divided.stream().map(batch -> batch.get(index)).toList();
      if (isFirst || own.stream().anyMatch(entries -> !entries.isEmpty())) {
        join(partition, own, clock);
      }
    }
  }

  private List<List<Entry>> divide(StepBatch batch) {
    List<List<Entry>> byPartition = new ArrayList<>();
    lanes.forEach(_ -> byPartition.add(new ArrayList<>()));
    for (Entry entry : batch.entries()) {
      Routing.partitions(downstream, entry.relation(), entry.row())
          .forEach(partition -> byPartition.get(partition).add(entry));
    }
    return byPartition;
  }

  private void join(int partition, List<List<Entry>> batches, Optional<ClockReading> clock) {
    Consumer<Row> stream = row -> streams.send(partition, row);
    batches.forEach(entries -> MessageKind.BATCH.chunks(0, codec.encode(entries), stream));
    clock.ifPresent(reading -> stream.accept(MessageKind.CLOCK.signal(reading.wallMillis())));
    stream.accept(MessageKind.JOIN.signal(clock.map(ClockReading::elapsedMillis).orElse(0L)));
    lanes.get(partition).state = State.JOINING;
    isOpen = true;
  }

  /** Whether a joint step has run here, and has not committed. */
  public boolean isOpen() {
    return isOpen;
  }

  /** Whether an open step has all its votes. */
  public boolean mayCommit() {
    return isOpen && !hasAny(State.JOINING);
  }

  /**
   * Records the commit of a step that {@link #mayCommit}. The host must write the step's changes
   * together with those of the journal, and may then send the step's messages.
   */
  public void commit() {
    isOpen = false;
    long elapsed = elapsedMillis.getAsLong();
    for (int partition = 0; partition < lanes.size(); partition++) {
      Lane lane = lanes.get(partition);
      if (lane.state == State.PREPARED) {
        lane.committed.raise(lane.committed.get() + 1, journal);
      }
      if (lane.state != State.IDLE) {
        lane.state = State.IDLE;
        lane.unacknowledged++;
        streams.send(partition, MessageKind.COMMIT.signal(elapsed));
      }
      answerBarrier(partition);
    }
  }

  /** The number of joint steps that partitions have yet to make durable, counted once for each. */
  public int outstanding() {
    return lanes.stream()
        .mapToInt(lane -> lane.unacknowledged + (lane.state == State.IDLE ? 0 : 1))
        .sum();
  }

  /** Describes the state that is not in the WAL. Equal texts mean equal states. */
  @Override
  public String toString() {
    return lanes.stream()
        .map(lane -> List.of(lane.state, lane.unacknowledged, lane.awaitsMarker).toString())
        .collect(Collectors.joining("", "", hasStarted ? "started" : ""));
  }
}
