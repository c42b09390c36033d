package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.health.SingleWriterCounter;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive messages of a channel. The frame's body holds the sequence number of the first
 * message (8 bytes, from 1), the message count (4 bytes, at least 1), and the messages.
 *
 * @param first the sequence number of the first message
 * @param count the number of messages
 * @param bytes the total size of the messages
 * @param frame the frame, with its body positioned at the first message; the consumer of the batch
 *     releases it
 */
record Batch(long first, int count, int bytes, Frame frame) {
  /** Bytes of a body before the first message. */
  static final int PREFIX_BYTES = 12;

  /** Starts a batch. {@link #end} fills in its sequence number and size. */
  static int begin(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.BATCH);
    out.writeZero(PREFIX_BYTES);
    return start;
  }

  /** Completes the batch that begins at offset {@code start}. */
  static void end(ByteBuf out, int start, long first, int count) {
    out.setLongLE(start + FrameLayout.HEADER_BYTES, first);
    out.setIntLE(start + FrameLayout.HEADER_BYTES + 8, count);
    FrameLayout.end(out, start);
  }

  /** Reads the sequence number and the count, and leaves the messages to {@link #messages}. */
  static Batch open(Frame frame) throws MalformedFrameException {
    ByteBuf in = frame.body();
    if (in.readableBytes() < PREFIX_BYTES) {
      throw new MalformedFrameException("a BATCH frame is truncated");
    }
    long first = in.readLongLE();
    long count = in.readUnsignedIntLE();
    if (first < 1 || count < 1 || count > in.readableBytes() / 2 || first + count < first) {
      throw new MalformedFrameException("a batch of " + count + " messages from " + first);
    }
    return new Batch(first, (int) count, in.readableBytes(), frame);
  }

  /** The sequence number of the last message. */
  long last() {
    return first + count - 1;
  }

  /** Decodes all messages and rejects trailing bytes. Must be called only once. */
  List<WireMessage> messages(WireRelations relations) throws MalformedFrameException {
    return frame.read(in -> {
      List<WireMessage> messages = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        messages.add(relations.read(in));
      }
      return messages;
    });
  }

  /**
   * Passes all messages to a sink as bytes and rejects trailing bytes. Must be called only once.
   *
   * @param in the reader to use for the frame's body
   * @param fromRouter whether to reject the relations that only nodes send
   * @param before how many leading messages are duplicates
   * @param received counters of the new messages, by relation number
   */
  void read(
      WireInput in,
      WireRelations relations,
      boolean fromRouter,
      int before,
      RowSink sink,
      SingleWriterCounter[] received)
      throws MalformedFrameException {
    boolean whole = false;
    in.take(frame.body());
    sink.begin();
    try {
      for (int i = 0; i < count; i++) {
        int tag = relations.checked(in.readUnsignedShortLe());
        int relation = relations.relationOf(tag);
        if (fromRouter) {
          relations.requireSentByRouters(relation);
        }
        sink.read(relations.shardOf(tag), relation, in, i >= before);
        if (i >= before) {
          received[relation].increment();
        }
      }
      whole = in.left() == 0;
    } catch (IndexOutOfBoundsException end) {
      throw new MalformedFrameException("a BATCH frame is truncated");
    } finally {
      if (whole) {
        sink.end();
      } else {
        sink.drop();
      }
    }
    if (!whole) {
      throw new MalformedFrameException("a BATCH frame has " + in.left() + " extra bytes");
    }
  }
}
