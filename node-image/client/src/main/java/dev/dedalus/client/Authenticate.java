package dev.dedalus.client;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * The frame with which a client presents a token before {@link Open}, or replaces its token later.
 * The body is the token in ASCII.
 */
public final class Authenticate {
  /** The maximum length of a token. */
  public static final int TOKEN_BYTES_MAX = 8 * 1024;

  private Authenticate() {}

  /** Appends the frame. */
  public static void write(ByteBuf out, String token) {
    int start = FrameLayout.begin(out, FrameType.AUTHENTICATE);
    out.writeCharSequence(token, StandardCharsets.US_ASCII);
    FrameLayout.end(out, start);
  }

  /** Returns the token in the frame's body; does not release the body. */
  public static String read(Frame frame) throws MalformedFrameException {
    if (frame.body().readableBytes() > TOKEN_BYTES_MAX) {
      throw new MalformedFrameException(
          "the token exceeds the limit of " + TOKEN_BYTES_MAX + " bytes");
    }
    return frame.body().toString(StandardCharsets.US_ASCII);
  }
}
