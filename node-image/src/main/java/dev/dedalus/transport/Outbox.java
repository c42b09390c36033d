package dev.dedalus.transport;

import dev.dedalus.frame.Bytes;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sender's half of a channel. It numbers messages, packs them into batches, and retains the
 * batches until they are acknowledged. A sealed batch never changes, so a retransmission after a
 * reconnect is the same frame. Used by one thread.
 */
final class Outbox {
  /** A batch is sealed once it exceeds this size, so that the receiver can start on it sooner. */
  static final int BATCH_BYTES = 256 * 1024;

  /** A batch buffer up to this size is reused for the next batch. */
  private static final int BYTES_KEPT = 64 * 1024;

  /**
   * The minimum allocation per batch, so that a channel's byte limit also bounds its batch count.
   */
  private static final int FRAME_BYTES_MIN = 1024;

  /** The limit on the messages of one batch, and therefore on one message. */
  static final int MESSAGES_BYTES_MAX = FrameLayout.BODY_BYTES_MAX - Batch.PREFIX_BYTES;

  /** A sealed batch. */
  private record Sealed(long last, int count, ByteBuf frame) {}

  private final WireRelations relations;
  private final ByteBufAllocator allocator;
  private final Deque<Sealed> written = new ArrayDeque<>();
  private final Deque<Sealed> waiting = new ArrayDeque<>();
  private final RowBytes open = new RowBytes(BYTES_KEPT);
  private ByteBuf encoded = Unpooled.buffer(0);
  private int openCount;

  private long next = 1;
  private long confirmed;
  private long ended;

  /** The last message before the mark, and the last that may be written while others wait. */
  private long marked;

  private long released;
  private long generation = 1;
  private long bytes;

  Outbox(WireRelations relations, ByteBufAllocator allocator) {
    this.relations = relations;
    this.allocator = allocator;
  }

  /**
   * Appends a message.
   *
   * @return false if the message is too large for a frame and was dropped
   */
  boolean append(int tag, @Nullable ClientValue client, Row row) {
    relations.writeRow(encoded.clear(), relations.relationOf(tag), client, row);
    boolean fits = append(tag, encoded.array(), encoded.writerIndex());
    if (encoded.capacity() > FRAME_BYTES_MIN) {
      encoded = Unpooled.buffer(0);
    }
    return fits;
  }

  /**
   * Appends an encoded message.
   *
   * @return false if the message is too large for a frame and was dropped
   */
  boolean append(int tag, RowBytes row) {
    return append(tag, row.array(), row.size());
  }

  private boolean append(int tag, byte[] row, int length) {
    int size = Short.BYTES + length;
    if (size > MESSAGES_BYTES_MAX - open.size()) {
      seal();
      if (size > MESSAGES_BYTES_MAX) {
        return false;
      }
    }
    int at = open.reserve(size);
    Bytes.LITTLE_SHORT.set(open.array(), at, (short) tag);
    System.arraycopy(row, 0, open.array(), at + Short.BYTES, length);
    openCount++;
    if (open.size() > BATCH_BYTES) {
      seal();
    }
    return true;
  }

  /** Seals the open batch, if it has messages. */
  void seal() {
    if (openCount == 0) {
      return;
    }
    int size = FrameLayout.HEADER_BYTES + Batch.PREFIX_BYTES + open.size();
    ByteBuf out = allocator.ioBuffer(Math.max(FRAME_BYTES_MIN, size));
    bytes += out.capacity();
    Batch.begin(out);
    open.write(out);
    Batch.end(out, 0, next, openCount);
    next += openCount;
    waiting.add(new Sealed(next - 1, openCount, out));
    open.clear();
    openCount = 0;
  }

  /** Whether sealed batches wait to be written. */
  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  /** Seals the open batch, and marks the messages so far. */
  void mark() {
    seal();
    marked = next - 1;
  }

  /** Allows the messages before the mark to be written. */
  void releaseMarked() {
    released = marked;
  }

  /** Whether the next waiting batch has been released by {@link #releaseMarked}. */
  boolean hasReleased() {
    return hasWaiting() && waiting.getFirst().last() <= released;
  }

  /** Passes the next waiting batch to a writer, which must release the buffer. */
  void writeNext(Consumer<ByteBuf> writer) {
    Sealed batch = waiting.remove();
    written.add(batch);
    writer.accept(batch.frame().retainedDuplicate());
  }

  /** Queues all unacknowledged batches for retransmission, in order. */
  void rewind() {
    while (!written.isEmpty()) {
      waiting.addFirst(written.removeLast());
    }
  }

  /**
   * Records the acknowledgement of all messages up to a sequence number.
   *
   * @throws MalformedFrameException if that sequence number was never sent
   */
  void confirm(long taken) throws MalformedFrameException {
    if (taken < 0 || taken >= next) {
      throw new MalformedFrameException(
          "message " + taken + " was acknowledged, but the last message sent is " + (next - 1));
    }
    if (taken > confirmed) {
      confirmed = taken;
      release(written);
      release(waiting);
    }
  }

  private void release(Deque<Sealed> batches) {
    while (!batches.isEmpty() && batches.getFirst().last() <= confirmed) {
      Sealed batch = batches.removeFirst();
      bytes -= batch.frame().capacity();
      batch.frame().release();
    }
  }

  /**
   * Starts a new generation, which drops unacknowledged messages and restarts the numbering.
   *
   * @return the number of dropped messages
   */
  long startGeneration() {
    long lost = openCount + next - 1 - confirmed;
    close();
    ended += next - 1;
    generation++;
    next = 1;
    confirmed = 0;
    marked = 0;
    released = 0;
    return lost;
  }

  /** Releases all buffers. */
  void close() {
    written.forEach(batch -> batch.frame().release());
    waiting.forEach(batch -> batch.frame().release());
    written.clear();
    waiting.clear();
    open.clear();
    openCount = 0;
    bytes = 0;
  }

  /** Whether the outbox holds no messages. */
  boolean isEmpty() {
    return written.isEmpty() && waiting.isEmpty() && openCount == 0;
  }

  /** Whether no message has been appended in this generation. */
  boolean isFresh() {
    return next == 1 && openCount == 0;
  }

  /** The number of messages that were acknowledged or dropped, over all generations. */
  long confirmedInAll() {
    return ended + confirmed;
  }

  /** The bytes of memory that hold unacknowledged messages. */
  long bytes() {
    return bytes + (openCount == 0 ? 0 : open.array().length);
  }

  /** The current generation, from 1. */
  long generation() {
    return generation;
  }
}
