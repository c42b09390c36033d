package dev.dedalus.transport.relay;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class SpliceTest {
  private static final class FullSocket extends ChannelOutboundHandlerAdapter {
    @Override
    public void flush(ChannelHandlerContext context) {
      // The bytes stay in the channel's buffer.
    }
  }

  @Test
  void readsNothingWhileTheOtherSocketIsFull() {
    EmbeddedChannel near = new EmbeddedChannel();
    EmbeddedChannel far = new EmbeddedChannel(new FullSocket());
    Splice.join(near, far);
    near.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
    assertFalse(near.config().isAutoRead());

    far.pipeline().remove(FullSocket.class);
    far.flush();
    assertTrue(near.config().isAutoRead());
    assertTrue(far.finishAndReleaseAll());
    assertFalse(near.isOpen());
  }
}
