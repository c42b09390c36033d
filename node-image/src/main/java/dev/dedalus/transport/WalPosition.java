package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import io.netty.buffer.ByteBuf;

/**
 * How far a node's WAL is durable. A node reports its position to its peers, and a peer returns the
 * last report when the node connects again (docs/internals/recovery.md).
 *
 * @param lineage the random ID of the WAL; a node that starts blank or from a backup has a new one
 * @param run the random ID of the start of the node that wrote this position
 * @param offset a number that increases with every block of the WAL
 * @param replaced the lineage that the peer remembered before this one, or 0
 */
public record WalPosition(long lineage, long run, long offset, long replaced) {
  static final int FRAME_BYTES = FrameLayout.HEADER_BYTES + 4 * Long.BYTES;

  /** Returns what a peer remembers when this report follows an earlier one. */
  WalPosition after(WalPosition earlier) {
    return new WalPosition(
        lineage, run, offset, lineage == earlier.lineage ? earlier.replaced : earlier.lineage);
  }

  void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.POSITION);
    out.writeLongLE(lineage).writeLongLE(run).writeLongLE(offset).writeLongLE(replaced);
    FrameLayout.end(out, start);
  }

  static WalPosition read(Frame frame) throws MalformedFrameException {
    return frame.read(
        in -> new WalPosition(in.readLongLE(), in.readLongLE(), in.readLongLE(), in.readLongLE()));
  }
}
