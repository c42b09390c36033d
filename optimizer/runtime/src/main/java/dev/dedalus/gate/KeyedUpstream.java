package dev.dedalus.gate;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.gate.Lane.State;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * The upstream end of a keyed or joint gate. It divides each batch among the partitions, answers
 * barriers, and either pushes a step or commits it in two phases. Used by one thread.
 *
 * <p>The host calls {@link #stepped} after each step. At a gate with links up, it runs the step by
 * {@link #tryAdvance}. While a step {@link #isOpen}, the host must neither write its changes nor
 * send its messages.
 */
public final class KeyedUpstream {
  /** The heap space of an unacknowledged batch at either end, apart from its chunks. */
  static final int BATCH_BYTES = 256;

  /** Each logged batch repeats the tables that a replay reads. With more rows, steps are joint. */
  static final int CONTEXT_ROWS_MAX = 256;

  private final Gate gate;
  private final Part downstream;
  private final BatchCodec codec;
  private final Streams streams;
  private final long windowBytes;
  private final LongSupplier elapsedMillis;
  private final boolean forwardsClock;
  private final EscapeTest test;
  private final Copies context;
  private final List<Lane> lanes = new ArrayList<>();

  /** The partitions that have asked to bring their arrivals. Each joint step admits one. */
  private final SequencedSet<Integer> wanting = new LinkedHashSet<>();

  private Optional<ClockReading> clock = Optional.empty();
  private Rounds rounds = new Rounds();
  private long unacknowledgedBytes;
  private int unacknowledgedCommits;
  private int recovering;
  private boolean hasStarted;
  private boolean isOpen;

  /** Sends rows of {@link Gate#stream}. */
  @FunctionalInterface
  public interface Streams {
    /** Stages a message for a partition. */
    void send(int partition, Row message);
  }

  /** The progress of a step at a gate with links up. */
  private static final class Rounds {
    final List<Entry> unsent = new ArrayList<>();
    final List<Entry> answers = new ArrayList<>();
    long count;
    boolean isQuiet;

    @Override
    public String toString() {
      return List.of(answers, count, isQuiet).toString();
    }
  }

  /**
   * Creates the end for a new incarnation.
   *
   * @param stored the gate's rows in the WAL
   * @param windowBytes the size of the unacknowledged batches at which the node must stop stepping
   * @param elapsedMillis reads {@code elapsed}, only if the partitions read the clock
   */
  public KeyedUpstream(
      Placement placement,
      Gate gate,
      Collection<Fact> stored,
      Journal journal,
      Streams streams,
      long windowBytes,
      LongSupplier elapsedMillis) {
    this.gate = gate;
    this.downstream = placement.part(gate.to());
    this.codec = new BatchCodec(placement, gate);
    this.streams = streams;
    this.windowBytes = windowBytes;
    this.forwardsClock = placement.readsClock(downstream);
    this.elapsedMillis = forwardsClock && placement.hasBarriers(gate) ? elapsedMillis : () -> 0;
    this.test = EscapeTest.ofPushes(placement, gate);
    this.context =
        new Copies(
            gate.logged().stream().filter(channel -> !gate.pushed().contains(channel)).toList());
    for (int partition = 0; partition < downstream.partitions(); partition++) {
      lanes.add(new Lane(new Outbox(gate, partition, stored, journal)));
    }
    this.recovering = gate.isLogged() || gate.isJoint() ? lanes.size() : 0;
  }

  /** Sends the outbox and its last numbers. Call this once, when the restart group has formed. */
  public void resend() {
    for (int partition = 0; partition < recovering; partition++) {
      Lane lane = lanes.get(partition);
      lane.state = State.RECOVERING;
      for (Map.Entry<Long, List<BytesValue>> batch : lane.outbox.batches().entrySet()) {
        send(partition, MessageKind.RESENT, batch.getKey(), batch.getValue());
      }
      streams.send(partition, MessageKind.OUTBOX_END.signal(lane.outbox.last()));
    }
  }

  /**
   * Handles a row of {@link Gate#feedback}, while no rule runs.
   *
   * @throws IllegalStateException if the message violates the protocol; the node must stop
   */
  public void received(int partition, Row message) {
    Lane lane = lanes.get(partition);
    MessageKind kind = MessageKind.of(message);
    long number = MessageKind.integer(message, 1);
    if (!expects(lane, kind, number)) {
      throw kind.unexpectedFrom(partition, number);
    }
    switch (kind) {
      case BARRIER -> {
        lane.awaitsMarker = true;
        answerBarrier(partition);
      }
      case TAKEN -> lane.acknowledge(number, this::acknowledged);
      case RECOVERED -> {
        lane.recovered();
        recovering--;
      }
      case WANT -> wanting.add(partition);
      case ANSWER ->
          lane.answer.add(message).ifPresent(chunks -> answered(lane, chunks, number == 1));
      case VOTE -> lane.state = number == 0 ? State.VOTED : State.PREPARED;
      default -> throw new AssertionError(kind);
    }
  }

  private boolean expects(Lane lane, MessageKind kind, long number) {
    return switch (kind) {
      case BARRIER -> hasStarted && !lane.awaitsMarker;
      case TAKEN -> lane.mayAcknowledge(number);
      case RECOVERED -> lane.state == State.RECOVERING && number == lane.outbox.last();
      case WANT -> hasStarted && gate.hasLinksUp();
      case ANSWER -> lane.state == State.ANSWERING;
      case VOTE -> lane.state == State.VOTING && (number == 0 || number == lane.outbox.last() + 1);
      case BATCH, MARKER, RESENT, OUTBOX_END, CLOCK, JOIN, COMMIT, PING, PONG, SHARE, ROUND ->
          false;
    };
  }

  private void answerBarrier(int partition) {
    Lane lane = lanes.get(partition);
    if (lane.awaitsMarker && !isOpen) {
      lane.awaitsMarker = false;
      streams.send(partition, MessageKind.MARKER.signal(elapsedMillis.getAsLong()));
    }
  }

  private void acknowledged(Lane.Sent item) {
    unacknowledgedBytes -= item.bytes();
    unacknowledgedCommits -= item.isCommit() ? 1 : 0;
  }

  private void answered(Lane lane, List<BytesValue> chunks, boolean isQuiet) {
    List<Entry> changes = codec.decode(chunks).entries();
    rounds.answers.addAll(changes);
    rounds.isQuiet &= isQuiet && changes.isEmpty();
    lane.state = State.JOINED;
  }

  /**
   * Whether the node may run a step, including its first. No logged batch follows an unacknowledged
   * commit, so that a partition never has to recover both.
   */
  public boolean mayStep() {
    return recovering == 0
        && unacknowledgedBytes < windowBytes
        && !isOpen
        && !(gate.isLogged() && unacknowledgedCommits > 0);
  }

  /** Whether a partition waits for the next step, which then counts as having arrivals. */
  public boolean isWanted() {
    return !wanting.isEmpty();
  }

  /** Whether steps with arrivals must read the clock for the partitions. */
  public boolean forwardsClock() {
    return forwardsClock;
  }

  /** Sets the reading that accompanies the arrivals of the step that begins now. */
  public void setClock(Optional<ClockReading> reading) {
    clock = reading.filter(_ -> forwardsClock);
  }

  /** Whether an open step at a gate with links up has all the answers that it needs to continue. */
  public boolean mayAdvance() {
    return isOpen && lanes.stream().allMatch(lane -> lane.state == State.JOINED);
  }

  /**
   * Runs levels of a step for as long as they need no answer.
   *
   * @return whether all processes are quiet, so that the host must complete the step
   */
  public boolean tryAdvance(PausedStep step) {
    while (!isOpen || mayAdvance()) {
      if (rounds.isQuiet) {
        rounds = new Rounds();
        return true;
      }
      PausedStep.Output output = step.advance(List.copyOf(rounds.answers));
      rounds.answers.clear();
      rounds.unsent.addAll(output.changes());
      rounds.isQuiet = output.isQuiet();
      if (!isOpen && (!hasStarted || isWanted() || !mayPush(output.changes()))) {
        int bringing = isWanted() ? wanting.removeFirst() : -1;
        IntStream.range(0, lanes.size())
            .forEach(partition -> join(partition, partition == bringing));
      }
      if (isOpen) {
        List<List<Entry>> shares = divide(rounds.unsent);
        for (int partition = 0; partition < lanes.size(); partition++) {
          send(partition, MessageKind.ROUND, rounds.count, codec.encode(shares.get(partition)));
          lanes.get(partition).state = State.ANSWERING;
        }
        rounds.unsent.clear();
      }
      rounds.count++;
    }
    return false;
  }

  private boolean mayPush(List<Entry> changes) {
    for (Entry change : changes) {
      if (!gate.pushed().contains(change.relation())
          || test.escapes(change.relation(), change.row()::get)) {
        return false;
      }
    }
    return changes.isEmpty() || context.size() <= CONTEXT_ROWS_MAX;
  }

  /**
   * Sends the batches of a step. The first step has one for every partition, even if that is empty.
   *
   * @param batches those of the step, and of the rows that it has forgotten
   */
  public void stepped(List<StepBatch> batches) {
    List<StepBatch> all = batches.isEmpty() && !hasStarted ? List.of(StepBatch.EMPTY) : batches;
    if (isOpen) {
      share(List.of(StepBatch.EMPTY));
    } else if (gate.isJoint()
        && !gate.hasLinksUp()
        && (!hasStarted || !all.stream().map(StepBatch::entries).allMatch(this::mayPush))) {
      share(all);
    } else {
      all.forEach(this::push);
    }
    for (StepBatch batch : isOpen ? all : List.<StepBatch>of()) {
      test.apply(batch.entries());
      var _ = context.apply(batch.entries());
    }
    hasStarted = true;
  }

  private List<List<Entry>> divide(List<Entry> entries) {
    List<List<Entry>> byPartition = new ArrayList<>();
    lanes.forEach(_ -> byPartition.add(new ArrayList<>()));
    for (Entry entry : entries) {
      Routing.partitions(downstream, entry.relation(), entry.row())
          .forEach(partition -> byPartition.get(partition).add(entry));
    }
    return byPartition;
  }

  private void push(StepBatch batch) {
    List<List<Entry>> shares = divide(batch.entries());
    List<List<Entry>> contexts = divide(context.entries());
    boolean hasLogged = false;
    for (int partition = 0; partition < lanes.size(); partition++) {
      if (!hasStarted || !shares.get(partition).isEmpty()) {
        hasLogged |= push(partition, shares.get(partition), contexts.get(partition));
      }
    }
    hasStarted = true;
    clock = Optional.empty();
    if (hasLogged) {
      // Deletions share this step's fsync. Their own would delay the next marker.
      lanes.forEach(Lane::trim);
    }
  }

  /** Sends the entries of a partition, and returns whether it has logged any. */
  private boolean push(int partition, List<Entry> entries, List<Entry> tables) {
    Lane lane = lanes.get(partition);
    List<BytesValue> chunks = codec.encode(entries);
    long number = 0;
    boolean isPartlyLogged = entries.removeIf(one -> !gate.logged().contains(one.relation()));
    if (!entries.isEmpty()) {
      boolean hasTables = entries.addAll(tables);
      number = lane.outbox.append(isPartlyLogged || hasTables ? codec.encode(entries) : chunks);
    }
    expectAcknowledgement(
        lane, new Lane.Sent(number, BATCH_BYTES + BatchCodec.size(chunks), false));
    clock.ifPresent(reading -> streams.send(partition, MessageKind.clock(reading)));
    send(partition, MessageKind.BATCH, number, chunks);
    return number > 0;
  }

  private void expectAcknowledgement(Lane lane, Lane.Sent item) {
    lane.add(item);
    unacknowledgedBytes += item.bytes();
    unacknowledgedCommits += item.isCommit() ? 1 : 0;
  }

  private void send(int partition, MessageKind kind, long number, List<BytesValue> chunks) {
    kind.chunks(number, chunks, row -> streams.send(partition, row));
  }

  private void join(int partition, boolean bringsArrivals) {
    clock.ifPresent(reading -> streams.send(partition, MessageKind.clock(reading)));
    streams.send(partition, MessageKind.JOIN.signal(bringsArrivals ? 1 : 0));
    lanes.get(partition).state = State.JOINED;
    isOpen = true;
  }

  /** Asks for the votes of the partitions that have joined, or that have rows in the batches. */
  private void share(List<StepBatch> batches) {
    List<List<List<Entry>>> divided =
        batches.stream().map(batch -> divide(batch.entries())).toList();
    for (int partition = 0; partition < lanes.size(); partition++) {
      int index = partition;
      Lane lane = lanes.get(partition);
      List<List<Entry>> own = divided.stream().map(batch -> batch.get(index)).toList();
      if (lane.state == State.IDLE && (!hasStarted || !own.stream().allMatch(List::isEmpty))) {
        join(partition, false);
      }
      if (lane.state == State.JOINED) {
        for (int i = 0; i < own.size(); i++) {
          send(partition, MessageKind.SHARE, own.size() - 1L - i, codec.encode(own.get(i)));
        }
        lane.state = State.VOTING;
      }
    }
  }

  /** Whether a joint step has begun here, and has not committed. */
  public boolean isOpen() {
    return isOpen;
  }

  /** Whether an open step has all its votes. */
  public boolean mayCommit() {
    return isOpen
        && lanes.stream()
            .map(lane -> lane.state)
            .allMatch(EnumSet.of(State.IDLE, State.VOTED, State.PREPARED)::contains);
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
      if (lane.state != State.IDLE) {
        long number = lane.state == State.PREPARED ? lane.outbox.commit() : 0;
        lane.state = State.IDLE;
        expectAcknowledgement(lane, new Lane.Sent(number, BATCH_BYTES, true));
        streams.send(partition, MessageKind.COMMIT.signal(elapsed));
      }
      answerBarrier(partition);
    }
  }

  /**
   * Empties the outbox if the partitions have applied every batch and commit.
   *
   * @return whether they have
   */
  public boolean tryDrain() {
    boolean isDrained = recovering == 0 && unacknowledgedBatches() == 0;
    if (isDrained) {
      lanes.forEach(Lane::trim);
    }
    return isDrained;
  }

  /** The number of steps that partitions have yet to make durable, counted once for each. */
  public int unacknowledgedBatches() {
    int count = 0;
    for (Lane lane : lanes) {
      count += lane.unacknowledged() + (isOpen && lane.state != State.IDLE ? 1 : 0);
    }
    return count;
  }

  /** The size of the unacknowledged batches. */
  public long unacknowledgedBytes() {
    return unacknowledgedBytes;
  }

  /** Describes the state that is not in the WAL. Equal texts mean equal states. */
  @Override
  public String toString() {
    return List.of(lanes, wanting, hasStarted, isOpen ? rounds : "").toString();
  }
}
