package dev.dedalus.gate;

import dev.dedalus.placement.Gate;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.util.List;

/** The first column of the messages at a keyed gate. The ordinals are part of the peer protocol. */
public enum MessageKind {
  /** A chunk of a batch. Its number is that of the outbox, or 0 if it has no logged row. */
  BATCH,
  /** The answer to a {@link #BARRIER}. */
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
  RECOVERED;

  private static final List<MessageKind> ALL = List.of(values());

  /** Returns the kind of a row of {@link Gate#stream} or {@link Gate#feedback}. */
  public static MessageKind of(Row message) {
    long kind = integer(message, 0);
    if (kind < 0 || kind >= ALL.size()) {
      throw new IllegalStateException("gate: received a message of the unknown kind " + kind);
    }
    return ALL.get((int) kind);
  }

  /** Returns a row of {@link Gate#feedback}. */
  Row feedback(long number) {
    return Row.of(code(), Value.of(number));
  }

  /** Returns a row of {@link Gate#stream} without a chunk. */
  Row signal(long number) {
    return chunk(number, false, BytesValue.wrap(new byte[0]));
  }

  /** Returns a row of {@link Gate#stream}. */
  Row chunk(long number, boolean hasMore, BytesValue bytes) {
    return Row.of(code(), Value.of(number), Value.of(hasMore), bytes);
  }

  private Value code() {
    return Value.of(ALL.indexOf(this));
  }

  static long integer(Row row, int column) {
    return ((Value.IntValue) row.get(column)).value();
  }
}
