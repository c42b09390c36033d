package dev.dedalus.transport;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireText;
import io.netty.buffer.ByteBuf;

/**
 * The frame in which a part of a restart group tells another part about its disk, so that all parts
 * start blank together after a loss (docs/internals/recovery.md).
 *
 * @param loss the ID of the loss for which the other parts must still start blank, or empty
 * @param cause the cause of that loss, or empty
 * @param followed the ID of the receiver's last loss for which the sender started blank, or empty
 * @param recovering whether the sender's disk records that the logical node is recovering
 * @param ready whether the sender's readiness condition has held durably in this incarnation
 */
public record GroupStorage(
    String loss, String cause, String followed, boolean recovering, boolean ready) {
  /** The statement of a part that knows of no loss. */
  public static final GroupStorage NONE = new GroupStorage("", "", "", false, false);

  void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.STORAGE);
    WireText.write(out, loss);
    WireText.write(out, cause);
    WireText.write(out, followed);
    out.writeBoolean(recovering).writeBoolean(ready);
    FrameLayout.end(out, start);
  }

  static GroupStorage read(Frame frame) throws MalformedFrameException {
    return frame.read(in ->
        new GroupStorage(
            WireText.read(in),
            WireText.read(in),
            WireText.read(in),
            in.readBoolean(),
            in.readBoolean()));
  }
}
