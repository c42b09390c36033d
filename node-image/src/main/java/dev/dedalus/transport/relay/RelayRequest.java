package dev.dedalus.transport.relay;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireText;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/**
 * The first frame of one hop of a tunnel. The responder echoes it once the tunnel is complete.
 *
 * @param plan the plan's hash, which the deployment's identity may follow
 * @param from the physical name of the hop's initiator
 * @param to the physical name of the hop's responder
 * @param target the process at which the tunnel ends, which may be the responder
 * @param targetUnderstands whether the initiator has met the target, which therefore understands
 *     this frame
 */
public record RelayRequest(
    String plan, String from, String to, String target, boolean targetUnderstands) {

  void send(Channel channel) {
    ByteBuf out = channel.alloc().ioBuffer();
    int start = FrameLayout.begin(out, FrameType.RELAY);
    WireText.write(out, plan);
    WireText.write(out, from);
    WireText.write(out, to);
    WireText.write(out, target);
    out.writeBoolean(targetUnderstands);
    FrameLayout.end(out, start);
    var _ = channel.writeAndFlush(out);
  }

  /** Reads the frame's body; does not release it. */
  public static RelayRequest read(Frame frame) throws MalformedFrameException {
    return frame.read(in ->
        new RelayRequest(
            WireText.read(in),
            WireText.read(in),
            WireText.read(in),
            WireText.read(in),
            in.readBoolean()));
  }
}
