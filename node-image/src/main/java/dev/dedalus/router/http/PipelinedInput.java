package dev.dedalus.router.http;

import dev.dedalus.router.memory.BufferPool;
import dev.dedalus.router.memory.ClientOutput;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;

/**
 * Feeds the HTTP decoder in small pieces, and only while the connection accepts requests. Deferred
 * requests thus remain bytes, which are far smaller than their objects. They are charged to a pool,
 * together with an incomplete header.
 */
public final class PipelinedInput extends ChannelDuplexHandler {
  /** The objects of one decoded header line. */
  static final int LINE_BYTES = 160;

  static final int PIECE_BYTES = 4096;

  /** No header takes more. Input beyond this is being discarded after an error. */
  private static final int HEADER_BYTES_MAX = 512 * 1024;

  private final ArrayDeque<ByteBuf> deferred = new ArrayDeque<>(1);
  private final BufferPool.Holder holder;
  private long deferredBytes;
  private int headerBytes;
  private boolean decoded;
  private boolean feeding;

  public PipelinedInput(Channel channel, BufferPool pool) {
    holder = pool.holder(() -> ClientOutput.reset(channel));
    channel
        .closeFuture()
        .addListener(_ -> {
          deferred.forEach(ByteBuf::release);
          deferred.clear();
          holder.hold(0);
        });
  }

  /** Records that the decoder has passed something on. */
  void decoded() {
    decoded = true;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (!ctx.channel().isOpen()) {
      bytes.release();
      return;
    }
    deferred.add(bytes);
    deferredBytes += bytes.capacity();
    if (!feeding) {
      feed(ctx);
    }
  }

  /** Resumes with the deferred input, and drops the decoders' requests for more during a pause. */
  @Override
  public void read(ChannelHandlerContext ctx) {
    if (!feeding && hasInput(ctx)) {
      feed(ctx);
      ctx.fireChannelReadComplete();
    }
    if (ctx.channel().config().isAutoRead()) {
      ctx.read();
    }
  }

  /** Returns whether input has yet to reach the decoder, or is being decoded. */
  boolean isPending() {
    return feeding || !deferred.isEmpty();
  }

  private boolean hasInput(ChannelHandlerContext ctx) {
    return !deferred.isEmpty() && ctx.channel().config().isAutoRead();
  }

  private void feed(ChannelHandlerContext ctx) {
    feeding = true;
    while (hasInput(ctx)) {
      ByteBuf piece = nextPiece();
      int from = piece.readerIndex();
      int end = piece.writerIndex();
      decoded = false;
      ctx.fireChannelRead(piece.retain());
      headerBytes = decoded ? 0 : Math.min(HEADER_BYTES_MAX, headerBytes + cost(piece, from, end));
      piece.release();
    }
    feeding = false;
    holder.hold(ctx.channel().isOpen() ? deferredBytes + headerBytes : 0);
  }

  /** Copies from a large buffer, because a slice would retain all of it. */
  private ByteBuf nextPiece() {
    ByteBuf first = deferred.getFirst();
    ByteBuf piece =
        first.capacity() <= PIECE_BYTES
            ? first.retain()
            : first.readBytes(Math.min(PIECE_BYTES, first.readableBytes()));
    if (first.capacity() <= PIECE_BYTES || !first.isReadable()) {
      deferredBytes -= first.capacity();
      deferred.removeFirst().release();
    }
    return piece;
  }

  private static int cost(ByteBuf header, int from, int end) {
    int bytes = 0;
    for (int at = from; at < end; at++) {
      bytes += header.getByte(at) == '\n' ? LINE_BYTES : 2;
    }
    return bytes;
  }
}
