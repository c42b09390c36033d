package dev.dedalus.router.binary;

import dev.dedalus.client.RequestBatch;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.router.memory.BufferPool;
import dev.dedalus.router.memory.ClientOutput;
import dev.dedalus.router.memory.HeapInput;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Cuts a client's input into frames, and charges an incomplete frame to a pool. If the pool evicts
 * a frame of requests, the decoder reads only their ids, so that the connection can reject them and
 * continue. Nothing is read after malformed input.
 */
public final class ClientFrames extends ByteToMessageDecoder {
  /** The event for a request that was discarded for lack of memory. */
  record Discarded(long id) {}

  /** Input up to this size counts as part of the connection. */
  private static final int FREE_BYTES = 256;

  private final Channel channel;
  private final BufferPool.Holder holder;
  private int bodyBytesMax = FrameLayout.BODY_BYTES_MAX;
  private boolean failed;

  /** The remaining bytes of an evicted frame, and those before its next request. */
  private long frameLeft;

  private long entryLeft;

  public ClientFrames(Channel channel, BufferPool pool) {
    this.channel = channel;
    this.holder = pool.holder(this::evict);
    channel.closeFuture().addListener(_ -> holder.hold(0));
  }

  /** Sets the size of the largest body that is accepted, starting with the next frame. */
  void limit(int bytes) {
    bodyBytesMax = bytes;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
    super.channelRead(ctx, message);
    int capacity = HeapInput.trim(internalBuffer());
    holder.hold(channel.isOpen() && actualReadableBytes() > FREE_BYTES ? capacity : 0);
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
      throws MalformedFrameException {
    try {
      if (failed) {
        in.skipBytes(in.readableBytes());
      } else if (frameLeft > 0) {
        discard(in);
      } else if (in.readableBytes() >= FrameLayout.HEADER_BYTES
          && FrameLayout.isWhole(in, bodyBytesMax)) {
        holder.hold(0);
        out.add(FrameLayout.take(in));
      }
    } catch (MalformedFrameException e) {
      fail(in);
      throw e;
    }
  }

  private void fail(ByteBuf in) {
    failed = true;
    holder.hold(0);
    HeapInput.trim(in.skipBytes(in.readableBytes()));
  }

  private void evict() {
    ByteBuf in = internalBuffer();
    if (!FrameLayout.hasType(in, FrameType.REQUESTS)) {
      fail(in);
      ClientOutput.reset(channel);
      return;
    }
    frameLeft = FrameLayout.frameBytes(in);
    entryLeft = FrameLayout.HEADER_BYTES + RequestBatch.PREFIX_BYTES;
    try {
      discard(in);
      HeapInput.trim(in);
    } catch (MalformedFrameException e) {
      fail(in);
      channel.pipeline().context(this).fireExceptionCaught(e);
    }
  }

  private void discard(ByteBuf in) throws MalformedFrameException {
    while (frameLeft > 0 && in.isReadable(entryLeft == 0 ? RequestBatch.ENTRY_BYTES : 1)) {
      if (entryLeft == 0) {
        int idAt = in.readerIndex() + Short.BYTES;
        long id = in.getLongLE(idAt);
        entryLeft = RequestBatch.ENTRY_BYTES + in.getUnsignedIntLE(idAt + Long.BYTES);
        if (id < 1 || entryLeft > frameLeft) {
          throw new MalformedFrameException("a request has an invalid id or length");
        }
        channel.pipeline().context(this).fireUserEventTriggered(new Discarded(id));
      }
      int bytes = (int) Math.min(entryLeft, in.readableBytes());
      in.skipBytes(bytes);
      entryLeft -= bytes;
      frameLeft -= bytes;
    }
  }
}
