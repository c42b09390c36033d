package dev.dedalus.router;

import dev.dedalus.router.request.ClientCounters;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts the reads and flushes on a client connection, and fires an {@link IdleStateEvent} after
 * each period without either. A client that reads a long response is not idle, because each chunk
 * is flushed when the previous one has been sent.
 */
final class SocketActivity extends ChannelDuplexHandler {
  private final ClientCounters counters;
  private final long idleNanos;
  private long activeNanos = System.nanoTime();
  private @Nullable Future<?> check;

  SocketActivity(ClientCounters counters, long idleMillis) {
    this.counters = counters;
    this.idleNanos = TimeUnit.MILLISECONDS.toNanos(idleMillis);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    checkAfter(ctx, idleNanos);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (check != null) {
      check.cancel(false);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    counters.reads.increment();
    activeNanos = System.nanoTime();
    ctx.fireChannelRead(message);
  }

  @Override
  public void flush(ChannelHandlerContext ctx) {
    counters.writes.increment();
    activeNanos = System.nanoTime();
    ctx.flush();
  }

  private void checkAfter(ChannelHandlerContext ctx, long nanos) {
    check = ctx.executor().schedule(() -> check(ctx), nanos, TimeUnit.NANOSECONDS);
  }

  private void check(ChannelHandlerContext ctx) {
    long leftNanos = idleNanos - (System.nanoTime() - activeNanos);
    if (leftNanos > 0) {
      checkAfter(ctx, leftNanos);
    } else {
      checkAfter(ctx, idleNanos);
      ctx.fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
    }
  }
}
