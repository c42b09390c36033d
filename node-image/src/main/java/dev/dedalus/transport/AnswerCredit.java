package dev.dedalus.transport;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a {@link QuotaGrant} that concerns stored answers.
 *
 * @param bytes for each {@link Priority}, the size of the answers that the router may still cause
 * @param lacksDisk whether some priority has no credit, although all would have with a larger disk
 */
public record AnswerCredit(List<Long> bytes, boolean lacksDisk) {
  /** The classes of requests, in the order in which they are rejected as the answers grow. */
  public enum Priority {
    /** Has an idempotency key, is exempt from the quota, and can have a large reply. */
    LOW,
    /** Has an idempotency key, and either is exempt or can have a large reply. */
    MEDIUM,
    /** Any other request with an idempotency key. */
    HIGH,
    /** Belongs to a binary session, whose later requests free the answer. */
    SESSION
  }

  private static final List<Priority> PRIORITIES = List.of(Priority.values());

  public AnswerCredit {
    bytes = List.copyOf(bytes);
  }

  /** Returns the credit for one priority. */
  public long bytes(Priority priority) {
    return bytes.get(PRIORITIES.indexOf(priority));
  }

  void write(ByteBuf out) {
    bytes.forEach(out::writeLongLE);
    out.writeBoolean(lacksDisk);
  }

  static AnswerCredit read(ByteBuf in) {
    return new AnswerCredit(
        Stream.generate(in::readLongLE).limit(PRIORITIES.size()).toList(), in.readBoolean());
  }
}
