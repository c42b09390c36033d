package dev.dedalus.router.memory;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CoalescingBufferQueue;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/**
 * Queues a connection's output on the heap, charges it to a pool, and passes it on one chunk at a
 * time. The chunks bound the copies that TLS and the JDK make. This handler belongs above TLS.
 */
public final class ClientOutput extends ChannelOutboundHandlerAdapter {
  /** The kernel's send buffer, which Linux doubles, and would otherwise grow to megabytes. */
  public static final int SOCKET_BYTES = 64 * 1024;

  private static final int CHUNK_BYTES = 64 * 1024;

  /** The objects of one queued write. */
  private static final int ENTRY_BYTES = 256;

  /** The amount that a client must read to count as making progress. */
  private static final int PROGRESS_BYTES = 1024 * 1024;

  /** The largest write that can bypass the queue. */
  private static final int LONE_BYTES_MAX = 1024;

  private final Channel channel;
  private final CoalescingBufferQueue queue;
  private final BufferPool.Holder holder;

  /**
   * The only output of this pass, if it is small and has no promise. Most responses are like this.
   * It is charged only if the socket does not take it at once.
   */
  private @Nullable ByteBuf lone;

  private long heldBytes;
  private int sentBytes;
  private boolean writing;

  public ClientOutput(Channel channel, BufferPool pool) {
    this.channel = channel;
    this.queue = new CoalescingBufferQueue(channel, 4, true);
    this.holder = pool.holder(() -> reset(channel));
  }

  /** Closes a connection at once, below TLS, and discards the data that the kernel holds. */
  public static void reset(Channel channel) {
    if (channel.isOpen()) {
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
      var _ = channel.pipeline().firstContext().close();
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    channel.config().setAllocator(ClientAllocator.INSTANCE);
    channel
        .closeFuture()
        .addListener(_ -> {
          holder.hold(0);
          ReferenceCountUtil.release(lone);
          lone = null;
          if (!queue.isEmpty()) {
            queue.releaseAndFailAll(new ClosedChannelException());
          }
        });
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (!channel.isOpen()) {
      var _ = ctx.write(message, promise);
      return;
    }
    ByteBuf bytes = (ByteBuf) message;
    ByteBuf earlier = lone;
    if (earlier != null) {
      lone = null;
      enqueue(earlier, ctx.voidPromise());
      write(ctx, bytes, promise);
    } else if (promise.isVoid()
        && !writing
        && queue.isEmpty()
        && bytes.capacity() <= LONE_BYTES_MAX) {
      lone = bytes;
    } else {
      enqueue(bytes, promise);
    }
  }

  private void enqueue(ByteBuf bytes, ChannelPromise promise) {
    int cost = bytes.capacity() + ENTRY_BYTES;
    if (promise.isVoid()) {
      queue.add(bytes, _ -> charge(-cost));
    } else {
      queue.add(bytes, promise.addListener(_ -> charge(-cost)));
    }
    charge(cost);
  }

  @Override
  public void flush(ChannelHandlerContext ctx) {
    ByteBuf only = lone;
    if (only != null) {
      lone = null;
      writing = true;
      send(ctx, only, ctx.newPromise());
    }
    while (!writing && !queue.isEmpty()) {
      writing = true;
      ChannelPromise written = ctx.newPromise();
      send(ctx, queue.remove(CHUNK_BYTES, written), written);
    }
  }

  private void send(ChannelHandlerContext ctx, ByteBuf chunk, ChannelPromise written) {
    sentBytes += chunk.readableBytes();
    if (sentBytes >= PROGRESS_BYTES) {
      sentBytes = 0;
      holder.progressed();
    }
    if (ctx.writeAndFlush(contiguous(chunk), written).isDone()) {
      writing = false;
    } else {
      awaitSocket(ctx, written);
    }
  }

  /** Charges the chunk and the full socket, which also bounds the number of stalled sockets. */
  private void awaitSocket(ChannelHandlerContext ctx, ChannelPromise written) {
    int cost = CHUNK_BYTES + 2 * SOCKET_BYTES;
    charge(cost);
    written.addListener(_ -> {
      charge(-cost);
      writing = false;
      flush(ctx);
    });
  }

  /** Runs an action once the output so far has been sent, unless the connection is closed. */
  public static void whenSent(Channel channel, Runnable action) {
    ChannelHandlerContext ctx = channel.pipeline().context(ClientOutput.class);
    if (ctx != null && ctx.handler() instanceof ClientOutput output) {
      output.write(ctx, Unpooled.EMPTY_BUFFER, ctx.newPromise().addListener(_ -> action.run()));
      output.flush(ctx);
    }
  }

  /** The JDK retains a direct buffer for each component that it has written at once. */
  private ByteBuf contiguous(ByteBuf chunk) {
    if (chunk.nioBufferCount() <= 1) {
      return chunk;
    }
    ByteBuf copy = channel.alloc().heapBuffer(chunk.readableBytes()).writeBytes(chunk);
    chunk.release();
    return copy;
  }

  private void charge(int bytes) {
    heldBytes += bytes;
    holder.hold(channel.isOpen() ? heldBytes : 0);
  }
}
