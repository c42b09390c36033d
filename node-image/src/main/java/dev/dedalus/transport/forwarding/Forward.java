package dev.dedalus.transport.forwarding;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;

/**
 * A request for the next plan.
 *
 * @param ticket identifies the {@link ForwardResult}; 0 asks for none
 * @param session the session as the program sees it
 * @param request the request's number in the receiver's catalogue
 * @param again whether an earlier attempt may have taken effect
 */
public record Forward(
    long ticket,
    ClientValue session,
    int request,
    long id,
    long low,
    int timeoutMillis,
    boolean again,
    WireInput fields) {
  /** Returns a copy with another number of the request. */
  public Forward withRequest(int number) {
    return new Forward(ticket, session, number, id, low, timeoutMillis, again, fields);
  }

  /** Appends the frame. */
  public void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.FORWARD);
    out.writeLongLE(ticket);
    out.writeLong(session.high());
    out.writeLong(session.low());
    out.writeShortLE(request);
    out.writeLongLE(id);
    out.writeLongLE(low);
    out.writeIntLE(timeoutMillis);
    out.writeBoolean(again);
    fields.write(out);
    FrameLayout.end(out, start);
  }

  /** Reads the frame's body; does not release it. */
  public static Forward read(Frame frame) throws MalformedFrameException {
    return frame.read(in ->
        new Forward(
            in.readLongLE(),
            new ClientValue(in.readLong(), in.readLong()),
            in.readUnsignedShortLE(),
            in.readLongLE(),
            in.readLongLE(),
            in.readIntLE(),
            in.readBoolean(),
            rest(in)));
  }

  static WireInput rest(ByteBuf in) {
    byte[] bytes = new byte[in.readableBytes()];
    in.readBytes(bytes);
    return new WireInput(bytes, 0, bytes.length);
  }
}
