package dev.dedalus.frame;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Cuts a stream of bytes into {@link Frame}s. The first bytes that are no frame raise a {@link
 * MalformedFrameException} (wrapped by Netty); whoever handles it closes the connection, and
 * nothing after them is read.
 */
public final class FrameDecoder extends ByteToMessageDecoder {
  private boolean failed;
  private int bodyBytesMax = FrameLayout.BODY_BYTES_MAX;

  /** Sets the size of the largest body that is accepted, starting with the next frame. */
  public void limit(int bytes) {
    bodyBytesMax = bytes;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws MalformedFrameException {
    if (failed) {
      in.skipBytes(in.readableBytes());
      return;
    }
    if (in.readableBytes() < FrameLayout.HEADER_BYTES) {
      return;
    }
    boolean taken = false;
    try {
      if (FrameLayout.isWhole(in, bodyBytesMax)) {
        out.add(FrameLayout.take(in));
      }
      taken = true;
    } finally {
      failed = !taken;
    }
  }
}
