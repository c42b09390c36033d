package dev.dedalus.gate;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/** The first column of the messages at a keyed gate. The ordinals are part of the peer protocol. */
public enum MessageKind {
  /** A chunk of a batch. Its number is that of the outbox, or 0 if it has no logged row. */
  BATCH,
  /** The answer to a {@link #BARRIER}. At a joint gate, its number is as in {@link #COMMIT}. */
  MARKER,
  /** A chunk of the outbox, with its batch's number. */
  RESENT,
  /** Follows the outbox, with the number of the partition's last logged batch. */
  OUTBOX_END,
  /** The partition has durably applied this many batches of the current incarnation. */
  TAKEN,
  /** Asks for a {@link #MARKER}. */
  BARRIER,
  /** The partition has durably applied the whole outbox. */
  RECOVERED,
  /** The clock of the step that begins next: {@code elapsed}, and {@code wall} in the chunk. */
  CLOCK,
  /** Freezes a partition for a joint step. With the number 1, it brings its own arrivals. */
  JOIN,
  /** The partition has run the step. The number is that of its durable prepared changes, or 0. */
  VOTE,
  /** The joint step has committed. The number is the coordinator's {@code elapsed}. */
  COMMIT,
  /** The coordinator's heartbeat. */
  PING,
  /** The answer to a {@link #PING}. */
  PONG,
  /** A chunk of a joint step's batch. The number counts the batches that follow before the vote. */
  SHARE,
  /** A chunk of the changes up to a level of a tick. The number counts those levels from 0. */
  ROUND,
  /** A chunk of the changes of links up in a {@link #ROUND}. The number is 1 if it was quiet. */
  ANSWER,
  /** Asks for a {@link #JOIN} to which the partition can bring its arrivals. */
  WANT;

  private static final List<MessageKind> ALL = List.of(values());

  /** Returns the kind of a row of {@link Gate#stream} or {@link Gate#feedback}. */
  public static MessageKind of(Row message) {
    long kind = integer(message, 0);
    if (kind < 0 || kind >= ALL.size()) {
      throw new IllegalStateException("gate: received a message of the unknown kind " + kind);
    }
    return ALL.get((int) kind);
  }

  /** Returns a row of {@link Gate#feedback} without a chunk. */
  Row feedback(Gate gate, long number) {
    return gate.isJoint() ? signal(number) : Row.of(code(), Value.of(number));
  }

  static Row clock(ClockReading reading) {
    byte[] wall = ByteBuffer.allocate(Long.BYTES).putLong(reading.wallMillis()).array();
    return CLOCK.chunk(reading.elapsedMillis(), false, BytesValue.wrap(wall));
  }

  static ClockReading clock(Row message) {
    return new ClockReading(
        ByteBuffer.wrap(((BytesValue) message.get(3)).array()).getLong(), integer(message, 1));
  }

  /** Returns a row of {@link Gate#stream} without a chunk. */
  Row signal(long number) {
    return chunk(number, false, BytesValue.wrap(new byte[0]));
  }

  /** Returns a row of {@link Gate#stream}. */
  Row chunk(long number, boolean hasMore, BytesValue bytes) {
    return Row.of(code(), Value.of(number), Value.of(hasMore), bytes);
  }

  /** Passes on one row of {@link Gate#stream} for each chunk of a batch. */
  void chunks(long number, List<BytesValue> chunks, Consumer<Row> to) {
    for (int index = 0; index < chunks.size(); index++) {
      to.accept(chunk(number, index + 1 < chunks.size(), chunks.get(index)));
    }
  }

  IllegalStateException unexpectedFrom(int partition, long number) {
    return new IllegalStateException(
        "gate: partition %d sent the unexpected message %s %d".formatted(partition, this, number));
  }

  private Value code() {
    return Value.of(ALL.indexOf(this));
  }

  static long integer(Row row, int column) {
    return ((Value.IntValue) row.get(column)).value();
  }
}
