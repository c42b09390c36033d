package dev.dedalus.router.memory;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Copies each read to the heap, so that decoders retain neither direct memory nor spare space. */
public final class HeapInput extends ChannelInboundHandlerAdapter {
  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf read = (ByteBuf) message;
    ByteBuf copy = ClientAllocator.INSTANCE.buffer(read.readableBytes()).writeBytes(read);
    read.release();
    ctx.fireChannelRead(copy);
  }

  /** Frees the consumed part of a decoder's buffer, and returns the remaining capacity. */
  public static int trim(ByteBuf buffer) {
    if (buffer.readerIndex() > 0 && buffer.refCnt() == 1) {
      buffer.discardReadBytes().capacity(buffer.writerIndex());
    }
    return buffer.capacity();
  }
}
