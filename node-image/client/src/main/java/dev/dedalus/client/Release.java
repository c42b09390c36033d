package dev.dedalus.client;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import io.netty.buffer.ByteBuf;

/**
 * The frame with which a client gives up the answers and the waits below an id. The body contains
 * the lane (4 bytes) and the low (8 bytes). A client sends it only if {@link Opened} offers it.
 *
 * @param lane that of a {@link Wait}, or {@link #NO_LANE} for the requests that do not wait
 */
public record Release(int lane, long low) {
  public static final int NO_LANE = -1;

  /** Appends the frame. */
  public void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.RELEASE);
    out.writeIntLE(lane).writeLongLE(low);
    FrameLayout.end(out, start);
  }

  /** Reads the frame's body; does not release it. */
  public static Release read(Frame frame) throws MalformedFrameException {
    return frame.read(in -> new Release(in.readIntLE(), in.readLongLE()));
  }
}
