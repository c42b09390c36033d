package dev.dedalus.gate;

import static dev.dedalus.gate.MessageKind.integer;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The upstream end of a keyed gate. It divides each batch among the partitions, logs it, and
 * answers barriers. Used by one thread.
 */
public final class KeyedUpstream {
  /** The heap space of an unacknowledged batch at either end, apart from its chunks. */
  static final int BATCH_BYTES = 256;

  private final Gate gate;
  private final Part downstream;
  private final BatchCodec codec;
  private final Streams streams;
  private final long windowBytes;
  private final List<Lane> lanes = new ArrayList<>();
  private long unacknowledgedBytes;
  private int unacknowledgedBatches;
  private int recovering;
  private boolean hasStarted;

  /** Sends rows of {@link Gate#stream}. */
  @FunctionalInterface
  public interface Streams {
    /** Stages a message for a partition. */
    void send(int partition, Row message);
  }

  /**
   * A batch that a partition has not acknowledged.
   *
   * @param logged its number in the outbox, or 0
   */
  private record Sent(long logged, long bytes) {}

  private static final class Lane {
    final Outbox outbox;
    final Deque<Sent> sent = new ArrayDeque<>();
    final List<Entry> entries = new ArrayList<>();
    long taken;

    /** The last logged batch that the partition is known to have applied. */
    long applied;

    boolean isRecovering;

    Lane(Outbox outbox) {
      this.outbox = outbox;
    }
  }

  /**
   * Creates the end for a new incarnation.
   *
   * @param stored the gate's rows in the WAL
   * @param windowBytes the size of the unacknowledged batches at which the node must stop stepping
   */
  public KeyedUpstream(
      Placement placement,
      Gate gate,
      Collection<Fact> stored,
      Journal journal,
      Streams streams,
      long windowBytes) {
    this.gate = gate;
    this.downstream = placement.part(gate.to());
    this.codec = new BatchCodec(placement, gate);
    this.streams = streams;
    this.windowBytes = windowBytes;
    for (int partition = 0; partition < downstream.partitions(); partition++) {
      lanes.add(new Lane(new Outbox(gate, partition, stored, journal)));
    }
    this.recovering = gate.isLogged() ? lanes.size() : 0;
  }

  /** Sends the outbox of a logged gate. Call this once, when the restart group has formed. */
  public void resend() {
    for (int partition = 0; gate.isLogged() && partition < lanes.size(); partition++) {
      Lane lane = lanes.get(partition);
      lane.isRecovering = true;
      for (Map.Entry<Long, List<BytesValue>> batch : lane.outbox.batches().entrySet()) {
        send(partition, MessageKind.RESENT, batch.getKey(), batch.getValue());
      }
      streams.send(partition, MessageKind.OUTBOX_END.signal(lane.outbox.last()));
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
    long number = integer(message, 1);
    if (kind == MessageKind.BARRIER && hasStarted) {
      streams.send(partition, MessageKind.MARKER.signal(0));
    } else if (kind == MessageKind.TAKEN
        && number > lane.taken
        && number <= lane.taken + lane.sent.size()) {
      acknowledge(lane, number);
    } else if (kind == MessageKind.RECOVERED && lane.isRecovering && number == lane.outbox.last()) {
      lane.isRecovering = false;
      lane.applied = number;
      recovering--;
    } else {
      throw kind.unexpectedFrom(partition, number);
    }
  }

  private void acknowledge(Lane lane, long taken) {
    for (; lane.taken < taken; lane.taken++) {
      Sent oldest = lane.sent.remove();
      lane.applied = Math.max(lane.applied, oldest.logged());
      unacknowledgedBytes -= oldest.bytes();
      unacknowledgedBatches--;
    }
  }

  /** Whether the node may run a step, including its first. */
  public boolean mayStep() {
    return recovering == 0 && unacknowledgedBytes < windowBytes;
  }

  /** Logs and sends the batches of a step. The first step has a batch, even if that is empty. */
  public void stepped(List<StepBatch> batches) {
    for (StepBatch batch : batches) {
      for (Entry entry : batch.entries()) {
        Routing.partitions(downstream, entry.relation(), entry.row())
            .forEach(partition -> lanes.get(partition).entries.add(entry));
      }
      boolean hasLogged = false;
      for (int partition = 0; partition < lanes.size(); partition++) {
        if (!hasStarted || !lanes.get(partition).entries.isEmpty()) {
          hasLogged |= send(partition);
        }
      }
      hasStarted = true;
      if (hasLogged) {
        // Deletions share this step's fsync. Their own would delay the next marker.
        trim();
      }
    }
  }

  /** Sends the collected entries of a partition, and returns whether it has logged any. */
  private boolean send(int partition) {
    Lane lane = lanes.get(partition);
    List<BytesValue> chunks = codec.encode(lane.entries);
    long bytes = BATCH_BYTES + BatchCodec.size(chunks);
    long number = 0;
    boolean isPartlyLogged = lane.entries.removeIf(one -> !gate.logged().contains(one.relation()));
    if (!lane.entries.isEmpty()) {
      number = lane.outbox.append(isPartlyLogged ? codec.encode(lane.entries) : chunks);
    }
    lane.entries.clear();
    lane.sent.add(new Sent(number, bytes));
    unacknowledgedBytes += bytes;
    unacknowledgedBatches++;
    send(partition, MessageKind.BATCH, number, chunks);
    return number > 0;
  }

  private void send(int partition, MessageKind kind, long number, List<BytesValue> chunks) {
    kind.chunks(number, chunks, row -> streams.send(partition, row));
  }

  private void trim() {
    lanes.forEach(lane -> lane.outbox.trim(lane.applied));
  }

  /**
   * Empties the outbox if the partitions have applied every batch.
   *
   * @return whether they have
   */
  public boolean tryDrain() {
    boolean isDrained = recovering == 0 && unacknowledgedBatches == 0;
    if (isDrained) {
      trim();
    }
    return isDrained;
  }

  /** The number of unacknowledged batches, counted once for each partition. */
  public int unacknowledgedBatches() {
    return unacknowledgedBatches;
  }

  /** The size of the unacknowledged batches. */
  public long unacknowledgedBytes() {
    return unacknowledgedBytes;
  }

  /** Describes the state that is not in the WAL. Equal texts mean equal states. */
  @Override
  public String toString() {
    return lanes.stream()
        .map(lane -> List.of(lane.sent, lane.taken, lane.applied, lane.isRecovering).toString())
        .collect(Collectors.joining());
  }
}
