package dev.dedalus.transport.forwarding;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import io.netty.buffer.ByteBuf;

/**
 * The outcome of a {@link Forward}.
 *
 * @param ticket the request's ticket, or 0 in a heartbeat
 * @param outcome the reply's number in the sender's catalogue, or the negated reason of a refusal
 * @param content the reply's columns, or the refusal's message in UTF-8
 */
public record ForwardResult(long ticket, int outcome, WireInput content) {
  /** Appends the frame. */
  public void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.FORWARD_RESULT);
    out.writeLongLE(ticket);
    out.writeIntLE(outcome);
    content.write(out);
    FrameLayout.end(out, start);
  }

  /** Reads the frame's body; does not release it. */
  public static ForwardResult read(Frame frame) throws MalformedFrameException {
    return frame.read(in -> new ForwardResult(in.readLongLE(), in.readIntLE(), Forward.rest(in)));
  }
}
