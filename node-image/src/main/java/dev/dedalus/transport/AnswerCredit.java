package dev.dedalus.transport;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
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
    /**
     * Has an idempotency key, is exempt from the quota, can have a large reply, and may be a read.
     */
    LOW,
    /** Has an idempotency key, is not exempt, and can have a large reply. */
    MEDIUM,
    /** Has an idempotency key, is not exempt, and has a small reply. */
    HIGH,
    /** Belongs to a binary session, whose later requests free the answer. */
    SESSION,
    /** A consumer that can have a large reply, such as the request that takes a job. */
    TAKE,
    /** A consumer with a small reply, such as the request that then deletes the job. */
    REMOVE
  }

  private static final List<Priority> PRIORITIES = List.of(Priority.values());

  /** The priorities that precede {@link #lacksDisk} in a frame. */
  private static final int LEADING_PRIORITIES = 4;

  public AnswerCredit {
    bytes = List.copyOf(bytes);
  }

  /** Returns the credit for one priority. */
  public long bytes(Priority priority) {
    return bytes.get(PRIORITIES.indexOf(priority));
  }

  void write(ByteBuf out) {
    bytes.subList(0, LEADING_PRIORITIES).forEach(out::writeLongLE);
    out.writeBoolean(lacksDisk);
    bytes.subList(LEADING_PRIORITIES, bytes.size()).forEach(out::writeLongLE);
  }

  static AnswerCredit read(ByteBuf in) {
    List<Long> bytes = new ArrayList<>();
    Stream.generate(in::readLongLE).limit(LEADING_PRIORITIES).forEach(bytes::add);
    boolean lacksDisk = in.readBoolean();
    Stream.generate(in::readLongLE)
        .limit(PRIORITIES.size() - LEADING_PRIORITIES)
        .forEach(bytes::add);
    return new AnswerCredit(bytes, lacksDisk);
  }
}
