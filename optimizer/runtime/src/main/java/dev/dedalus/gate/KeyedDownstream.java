package dev.dedalus.gate;

import static dev.dedalus.gate.MessageKind.integer;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The end of a keyed gate at one partition. It orders the partition's own arrivals among the
 * batches, and finds the logged batches that a crash has lost. Used by one thread.
 *
 * @param <A> how the host describes all arrivals that it has received up to some moment
 */
public final class KeyedDownstream<A> implements BarrierRequests<A> {
  private final BatchCodec codec;
  private final AppliedNumber applied;
  private final Journal journal;
  private final Consumer<Row> feedback;
  private final Deque<Item> stream = new ArrayDeque<>();
  private final List<Item> missing = new ArrayList<>();
  private List<BytesValue> chunks = new ArrayList<>();
  private Phase phase;
  private long firstResent = Long.MAX_VALUE;
  private long queuedBytes;
  private long taken;
  private long acknowledged;

  /** The number of the last logged batch that was received, and of the last that was taken. */
  private long lastReceived;

  private long lastTaken;
  private Optional<A> awaited = Optional.empty();
  private Optional<A> covered = Optional.empty();

  private enum Phase {
    RECEIVING_OUTBOX,
    REPLAYING,
    RECOVERED,
    RUNNING
  }

  /** A batch, or a marker if it has no chunks. */
  private record Item(long number, List<BytesValue> chunks) {
    long bytes() {
      return KeyedUpstream.BATCH_BYTES + BatchCodec.size(chunks);
    }
  }

  /**
   * Creates the end for a new incarnation.
   *
   * @param stored the gate's rows in the WAL
   * @param feedback stages a row of {@link Gate#feedback} for the upstream node
   */
  public KeyedDownstream(
      Placement placement,
      Gate gate,
      int partition,
      Collection<Fact> stored,
      Journal journal,
      Consumer<Row> feedback) {
    this.codec = new BatchCodec(placement, gate);
    this.applied = new AppliedNumber(gate, partition, stored);
    this.journal = journal;
    this.feedback = feedback;
    this.phase = gate.isLogged() ? Phase.RECEIVING_OUTBOX : Phase.RUNNING;
    this.lastReceived = applied.get();
  }

  /**
   * Handles a row of {@link Gate#stream}.
   *
   * @throws OutboxMismatchException if one of the two WALs has lost writes
   * @throws IllegalStateException if the message violates the protocol; the node must stop
   */
  public void received(Row message) {
    MessageKind kind = MessageKind.of(message);
    long number = integer(message, 1);
    boolean isOutbox = kind == MessageKind.RESENT || kind == MessageKind.OUTBOX_END;
    require(phase == (isOutbox ? Phase.RECEIVING_OUTBOX : Phase.RUNNING), kind, number);
    switch (kind) {
      case BATCH -> assemble(message).ifPresent(this::queueBatch);
      case MARKER -> queue(new Item(0, List.of()));
      case RESENT -> assemble(message).ifPresent(this::resent);
      case OUTBOX_END -> endOutbox(number);
      case TAKEN, BARRIER, RECOVERED, CLOCK, JOIN, VOTE, COMMIT, PING, PONG ->
          require(false, kind, number);
    }
  }

  static void require(boolean isExpected, MessageKind kind, long number) {
    if (!isExpected) {
      throw new IllegalStateException(
          "gate: received the unexpected message %s %d".formatted(kind, number));
    }
  }

  private Optional<Item> assemble(Row message) {
    chunks.add((BytesValue) message.get(3));
    if (message.get(2).equals(Value.of(true))) {
      return Optional.empty();
    }
    Item batch = new Item(integer(message, 1), chunks);
    chunks = new ArrayList<>();
    return Optional.of(batch);
  }

  private void queueBatch(Item batch) {
    if (batch.number() != 0) {
      require(batch.number() == ++lastReceived, MessageKind.BATCH, batch.number());
    }
    queue(batch);
  }

  private void queue(Item item) {
    stream.add(item);
    queuedBytes += item.bytes();
  }

  private void resent(Item batch) {
    firstResent = Math.min(firstResent, batch.number());
    if (batch.number() == lastReceived + 1) {
      lastReceived++;
      missing.add(batch);
    }
  }

  private void endOutbox(long last) {
    if (lastReceived != last) {
      throw new OutboxMismatchException(applied.get(), Math.min(firstResent - 1, last), last);
    }
    phase = missing.isEmpty() ? Phase.RECOVERED : Phase.REPLAYING;
  }

  /** Whether the partition may still have to replay batches. Until then, it takes no step. */
  public boolean isRecovering() {
    return phase != Phase.RUNNING;
  }

  /** Whether the host must now {@link #replay} batches. */
  public boolean mustReplay() {
    return phase == Phase.REPLAYING;
  }

  /**
   * Passes the logged batches that the partition lacks to their steps, and returns their number.
   *
   * @param ofReplay records that they are applied, to be committed with the rows of those steps
   */
  public int replay(Consumer<StepBatch> steps, Journal ofReplay) {
    int count = missing.size();
    missing.forEach(batch -> steps.accept(codec.decode(batch.chunks())));
    missing.clear();
    applied.raise(lastReceived, ofReplay);
    phase = Phase.RECOVERED;
    return count;
  }

  /** Whether {@link #next} has a batch or a marker to process. */
  public boolean hasMore() {
    return !stream.isEmpty();
  }

  /**
   * Passes the markers that come next, and removes the following batch. The host must run its step
   * before it calls any other method.
   */
  public Optional<StepBatch> next() {
    while (!stream.isEmpty()) {
      Item item = stream.remove();
      queuedBytes -= item.bytes();
      if (!item.chunks().isEmpty()) {
        taken++;
        lastTaken = Math.max(lastTaken, item.number());
        return Optional.of(codec.decode(item.chunks()));
      }
      require(awaited.isPresent(), MessageKind.MARKER, 0);
      covered = awaited;
      awaited = Optional.empty();
    }
    return Optional.empty();
  }

  /** Records and acknowledges the batches that the host has applied, ahead of its next commit. */
  public void acknowledge() {
    if (phase == Phase.RECOVERED) {
      phase = Phase.RUNNING;
      feedback.accept(MessageKind.RECOVERED.feedback(lastReceived));
    }
    if (taken > acknowledged) {
      acknowledged = taken;
      applied.raise(lastTaken, journal);
      feedback.accept(MessageKind.TAKEN.feedback(taken));
    }
  }

  @Override
  public boolean mayRequestBarrier() {
    return taken > 0 && awaited.isEmpty();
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

  /** The size of the batches that wait for their steps. */
  public long queuedBytes() {
    return queuedBytes;
  }

  /** Describes the state that is not in the WAL. Equal texts mean equal states. */
  @Override
  public String toString() {
    return List.of(phase, stream, missing, chunks, taken, awaited, covered).toString();
  }
}
