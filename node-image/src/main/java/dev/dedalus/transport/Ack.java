package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import io.netty.buffer.ByteBuf;

/**
 * Acknowledges all messages up to a sequence number, so that the sender can discard them. The
 * acknowledgement travels back over the channel's own connection, or with the batches of the
 * opposite channel.
 *
 * @param generation the generation of the acknowledged channel
 * @param taken the sequence number of the last consumed message
 */
record Ack(long generation, long taken) {
  /** Asks the receiver to echo it. No channel has this generation. */
  static final Ack PROBE = new Ack(-1, 0);

  void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.CONFIRM);
    out.writeLongLE(generation);
    out.writeLongLE(taken);
    FrameLayout.end(out, start);
  }

  static Ack read(Frame frame) throws MalformedFrameException {
    return frame.read(in -> new Ack(in.readLongLE(), in.readLongLE()));
  }
}
