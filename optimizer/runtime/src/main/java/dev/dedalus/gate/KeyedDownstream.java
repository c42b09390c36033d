package dev.dedalus.gate;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.LinkLevels;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The end of a keyed or joint gate at one partition. It orders the partition's own arrivals among
 * the upstream node's steps. Used by one thread.
 *
 * <p>From {@link #join} until {@link #commit}, the partition is frozen: the host must take no other
 * step, send none of the step's messages, and keep the step's changes out of its WAL.
 *
 * @param <A> how the host describes all arrivals that it has received up to some moment
 */
public final class KeyedDownstream<A> {
  private final Gate gate;
  private final BatchCodec codec;
  private final AppliedNumber applied;
  private final Journal journal;
  private final LongPredicate hasPrepared;
  private final Consumer<Row> feedback;
  private final boolean hasBarriers;
  private final int levels;
  private final EscapeTest test;
  private final MissingSteps missing;
  private final ChunkAssembler chunks = new ChunkAssembler();
  private final Deque<Item> stream = new ArrayDeque<>();
  private Phase phase;
  private long queuedBytes;
  private int queuedJoins;
  private long taken;
  private long acknowledged;

  /** The number of the last logged step that was taken, and of the changes that are prepared. */
  private long lastTaken;

  private long prepared;
  private long round;
  private long elapsedMillis = Long.MIN_VALUE;
  private Optional<ClockReading> receivedClock = Optional.empty();
  private Optional<ClockReading> stepClock = Optional.empty();
  private Optional<A> awaited = Optional.empty();
  private Optional<A> covered = Optional.empty();

  /** Whether a request to bring arrivals is unanswered, and whether the next ones still escape. */
  private boolean hasAsked;

  private boolean isBlocked;

  private enum Phase {
    RECEIVING_OUTBOX,
    REPLAYING,
    RECOVERED,
    RUNNING,
    JOINED,
    /** The last batch of a joint step has been passed to the host. */
    VOTING,
    VOTED
  }

  /** A message that waits for its turn, with the clock if it begins a step. */
  private record Item(
      MessageKind kind, long number, List<BytesValue> chunks, Optional<ClockReading> clock) {
    long bytes() {
      return KeyedUpstream.BATCH_BYTES + BatchCodec.size(chunks);
    }
  }

  /**
   * Creates the end for a new incarnation.
   *
   * @param stored the gate's rows in the WAL
   * @param hasPrepared whether the host has the prepared changes with a number
   * @param feedback stages a row of {@link Gate#feedback} for the upstream node
   */
  public KeyedDownstream(
      Placement placement,
      Gate gate,
      int partition,
      Collection<Fact> stored,
      Journal journal,
      LongPredicate hasPrepared,
      Consumer<Row> feedback) {
    this.gate = gate;
    this.codec = new BatchCodec(placement, gate);
    this.applied = new AppliedNumber(gate, partition, stored);
    this.journal = journal;
    this.hasPrepared = hasPrepared;
    this.feedback = feedback;
    this.hasBarriers = placement.hasBarriers(gate);
    this.levels = LinkLevels.of(placement, gate).orElseThrow().count();
    this.test = EscapeTest.ofArrivals(placement, gate);
    this.missing = new MissingSteps(gate, codec, applied);
    this.phase = gate.isLogged() || gate.isJoint() ? Phase.RECEIVING_OUTBOX : Phase.RUNNING;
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
    boolean isOutbox = kind == MessageKind.RESENT || kind == MessageKind.OUTBOX_END;
    require(isOutbox ? phase == Phase.RECEIVING_OUTBOX : !isRecovering(), kind, number);
    switch (kind) {
      case RESENT -> chunks.add(message).ifPresent(batch -> missing.resent(number, batch));
      case OUTBOX_END -> {
        missing.end(number, hasPrepared);
        lastTaken = number;
        phase = missing.isEmpty() ? Phase.RECOVERED : Phase.REPLAYING;
      }
      case CLOCK -> receivedClock = Optional.of(MessageKind.clock(message));
      case BATCH, SHARE, ROUND ->
          chunks.add(message).ifPresent(batch -> queue(kind, number, batch));
      case MARKER, JOIN, COMMIT -> queue(kind, number, List.of());
      case TAKEN, BARRIER, RECOVERED, VOTE, PING, PONG, ANSWER, WANT ->
          require(false, kind, number);
    }
  }

  private static void require(boolean isExpected, MessageKind kind, long number) {
    if (!isExpected) {
      throw new IllegalStateException(
          "gate: received the unexpected message %s %d".formatted(kind, number));
    }
  }

  private void queue(MessageKind kind, long number, List<BytesValue> batch) {
    Item item = new Item(kind, number, batch, receivedClock);
    receivedClock = Optional.empty();
    stream.add(item);
    queuedBytes += item.bytes();
    queuedJoins += kind == MessageKind.JOIN ? 1 : 0;
  }

  private boolean isNext(MessageKind kind) {
    return !stream.isEmpty() && stream.getFirst().kind() == kind;
  }

  private Item remove(Phase expected) {
    Item item = stream.remove();
    require(phase == expected, item.kind(), item.number());
    queuedBytes -= item.bytes();
    return item;
  }

  private void send(MessageKind kind, long number) {
    feedback.accept(kind.feedback(gate, number));
  }

  /** Whether the partition's durable rows may still change before its first step. */
  public boolean isRecovering() {
    return phase.compareTo(Phase.RUNNING) < 0;
  }

  /** Returns the steps that the host must apply to its durable rows before any other. */
  public Optional<MissingSteps> missing() {
    return Optional.of(missing).filter(_ -> phase == Phase.REPLAYING);
  }

  /**
   * Records that the {@link #missing} steps are applied, and returns their number.
   *
   * @param ofReplay its changes must be committed together with the rows of those steps
   */
  public long replayed(Journal ofReplay) {
    phase = Phase.RECOVERED;
    return missing.settle(ofReplay);
  }

  /** Whether a received message has yet to be processed. */
  public boolean hasMore() {
    return !stream.isEmpty();
  }

  /**
   * Passes the markers that come next, and removes the following batch, if one follows. The host
   * must run its step, or complete the paused one, before it calls any other method.
   */
  public Optional<StepBatch> next() {
    while (isNext(MessageKind.MARKER)) {
      elapsedMillis = remove(Phase.RUNNING).number();
      require(awaited.isPresent(), MessageKind.MARKER, 0);
      covered = awaited;
      awaited = Optional.empty();
    }
    if (isNext(MessageKind.SHARE)) {
      Item share = remove(Phase.JOINED);
      phase = share.number() == 0 ? Phase.VOTING : phase;
      return Optional.of(applyToCopies(share));
    }
    if (!isNext(MessageKind.BATCH)) {
      return Optional.empty();
    }
    Item batch = remove(Phase.RUNNING);
    if (batch.number() != 0) {
      require(batch.number() == ++lastTaken, MessageKind.BATCH, batch.number());
    }
    taken++;
    stepClock = batch.clock();
    stepClock.ifPresent(reading -> elapsedMillis = reading.elapsedMillis());
    return Optional.of(codec.decode(batch.chunks()));
  }

  private StepBatch applyToCopies(Item item) {
    StepBatch batch = codec.decode(item.chunks());
    test.apply(batch.entries());
    return batch;
  }

  /**
   * Returns the clock for the step that begins now, if it has one.
   *
   * @param own reads the partition's clock, if the step has arrivals
   */
  public Optional<ClockReading> takeClock(Supplier<Optional<ClockReading>> own) {
    Optional<ClockReading> received = stepClock;
    stepClock = Optional.empty();
    return received.isPresent() || isFrozen()
        ? received
        : own.get()
            .map(reading ->
                hasBarriers ? new ClockReading(reading.wallMillis(), elapsedMillis) : reading);
  }

  /**
   * Checks a step that has run, before its changes are committed.
   *
   * @param up the changes of its links up
   * @throws IllegalStateException if only a joint step may make them; the node must stop
   */
  public void stepped(List<StepBatch> up) {
    for (StepBatch batch : isFrozen() ? List.<StepBatch>of() : up) {
      requireNone(batch.entries());
    }
  }

  private static void requireNone(List<Entry> changes) {
    if (!changes.isEmpty()) {
      throw new IllegalStateException(
          "gate: an internal error has let %s change without the coordinator"
              .formatted(changes.getFirst().relation()));
    }
  }

  /** Records and acknowledges the steps that the host has applied, ahead of its next commit. */
  public void acknowledge() {
    if (phase == Phase.RECOVERED) {
      phase = Phase.RUNNING;
      send(MessageKind.RECOVERED, missing.last());
    }
    if (taken > acknowledged) {
      acknowledged = taken;
      applied.raise(lastTaken, journal);
      send(MessageKind.TAKEN, taken);
    }
  }

  /** Whether the partition may take a step with its own arrivals, unless they escape. */
  public boolean mayStep() {
    return taken > 0 && phase == Phase.RUNNING && !isBlocked;
  }

  /** The test that the arrivals of such a step must pass, just before it. */
  public EscapeTest escapeTest() {
    return test;
  }

  /** Asks for a joint step because an arrival escapes, and takes no arrival until a commit. */
  public void escape() {
    isBlocked = true;
    if (!hasAsked) {
      hasAsked = true;
      send(MessageKind.WANT, 0);
    }
  }

  /** Whether a joint step is in flight here, or is among the received messages. */
  public boolean expectsJointStep() {
    return queuedJoins > 0 || isFrozen();
  }

  /** Whether a joint step can begin. The host may take its own steps first. */
  public boolean mayJoin() {
    return isNext(MessageKind.JOIN) && taken == acknowledged;
  }

  /**
   * Freezes the partition. At a gate with links up, the host must now begin a paused step.
   *
   * @return whether that step may take the partition's own arrivals
   */
  public boolean join() {
    Item join = remove(Phase.RUNNING);
    queuedJoins--;
    phase = Phase.JOINED;
    round = 0;
    stepClock = join.clock();
    hasAsked &= join.number() == 0;
    return join.number() != 0;
  }

  /** Whether the coordinator waits for levels of the paused step. */
  public boolean mayAdvance() {
    return isNext(MessageKind.ROUND);
  }

  /** Runs those levels, and answers. Only the last can change a link up. */
  public void advance(PausedStep step) {
    Item item = remove(Phase.JOINED);
    Map<Integer, List<Entry>> byTick =
        applyToCopies(item).entries().stream()
            .collect(Collectors.groupingBy(Entry::tick, HashMap::new, Collectors.toList()));
    PausedStep.Output output = new PausedStep.Output(List.of(), false);
    for (; round <= item.number(); round++) {
      requireNone(output.changes());
      output =
          step.advance(
              Objects.requireNonNullElse(byTick.remove((int) (round / levels)), List.of()));
    }
    MessageKind.ANSWER.chunks(output.isQuiet() ? 1 : 0, codec.encode(output.changes()), feedback);
  }

  /** Whether the host has run the partition's whole share of a joint step. */
  public boolean mustVote() {
    return phase == Phase.VOTING;
  }

  /**
   * Votes for that step.
   *
   * @param hasChanges whether it has durable changes
   * @return the number under which the host must store those, durably, before the vote leaves
   */
  public OptionalLong vote(boolean hasChanges) {
    phase = Phase.VOTED;
    prepared = hasChanges ? lastTaken + 1 : 0;
    send(MessageKind.VOTE, prepared);
    return hasChanges ? OptionalLong.of(prepared) : OptionalLong.empty();
  }

  /** Whether the partition's rows have changes that may never commit. */
  public boolean isFrozen() {
    return phase.compareTo(Phase.RUNNING) > 0;
  }

  /** Whether the coordinator has committed the step. */
  public boolean mayCommit() {
    return isNext(MessageKind.COMMIT);
  }

  /**
   * Ends a step that {@link #mayCommit}. The host may then send its messages.
   *
   * @return the number of the prepared changes, which the host must write together with the
   *     journal's changes of the next {@link #acknowledge}
   */
  public OptionalLong commit() {
    elapsedMillis = remove(Phase.VOTED).number();
    phase = Phase.RUNNING;
    isBlocked = false;
    taken++;
    lastTaken = Math.max(lastTaken, prepared);
    return prepared > 0 ? OptionalLong.of(prepared) : OptionalLong.empty();
  }

  /** Whether the partition has run its first step, and awaits no marker. */
  public boolean mayRequestBarrier() {
    return taken > 0 && awaited.isEmpty();
  }

  /** Asks for a marker that will cover these arrivals. */
  public void requestBarrier(A arrivals) {
    awaited = Optional.of(arrivals);
    send(MessageKind.BARRIER, 0);
  }

  /** The arrivals that the latest marker covers. Steps may take these, and no others. */
  public Optional<A> covered() {
    return covered;
  }

  /** The size of the batches that wait for their steps. */
  public long queuedBytes() {
    return queuedBytes;
  }

  /** Describes the state that is not in the WAL. Equal texts mean equal states. */
  @Override
  public String toString() {
    return List.of(
            phase,
            stream,
            missing,
            chunks,
            taken,
            awaited,
            covered,
            receivedClock,
            elapsedMillis,
            hasAsked,
            isBlocked,
            isFrozen() ? List.of(round, prepared) : "")
        .toString();
  }
}
