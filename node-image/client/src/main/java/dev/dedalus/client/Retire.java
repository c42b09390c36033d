package dev.dedalus.client;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import io.netty.buffer.ByteBuf;

/**
 * The frame without a body with which a router tells a client to connect again. A router sends it
 * only to a client that has sent it first, and a client does so only if {@link Opened} offers it.
 */
public final class Retire {
  private Retire() {}

  /** Appends the frame. */
  public static void write(ByteBuf out) {
    FrameLayout.end(out, FrameLayout.begin(out, FrameType.RETIRE));
  }

  /** Checks the frame's body; does not release it. */
  public static void read(Frame frame) throws MalformedFrameException {
    if (frame.body().isReadable()) {
      throw new MalformedFrameException("a RETIRE frame must have no body");
    }
  }
}
