package dev.dedalus.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HandshakeExecutorTest {
  @Test
  void connectionIsNotReadUntilItsLastComputationHasFinished() {
    Queue<Runnable> worker = new ArrayDeque<>();
    AtomicInteger reads = new AtomicInteger();
    EmbeddedChannel channel = new EmbeddedChannel();
    HandshakePause pause = new HandshakePause(channel, worker::add);
    ChannelHandler socket =
        new ChannelOutboundHandlerAdapter() {
          @Override
          public void read(ChannelHandlerContext ctx) {
            reads.incrementAndGet();
          }
        };
    channel.pipeline().addLast(socket, pause);
    pause.execute(() -> channel.eventLoop().execute(() -> pause.execute(() -> {})));
    for (int step = 0; step < 2; step++) {
      channel.read();
      assertFalse(channel.config().isAutoRead());
      assertEquals(0, reads.get());
      worker.remove().run();
      channel.runPendingTasks();
    }
    assertEquals(1, reads.get());

    pause.execute(() -> channel.config().setAutoRead(true));
    worker.remove().run();
    channel.runPendingTasks();
    assertEquals(2, reads.get());
  }

  @Test
  void pausesAcceptingWhileTheQueueIsFull() {
    Queue<Runnable> worker = new ArrayDeque<>();
    List<Boolean> accepting = new ArrayList<>();
    HandshakeExecutor executor =
        new HandshakeExecutor(Runnable::run, worker::add, 2, accepting::add);
    executor.execute(() -> {});
    assertEquals(List.of(), accepting);
    executor.execute(() -> {
      throw new IllegalStateException();
    });
    executor.execute(() -> {});
    worker.remove().run();
    assertEquals(List.of(false), accepting);
    assertThrows(IllegalStateException.class, worker.remove()::run);
    assertEquals(List.of(false, true), accepting);
    worker.remove().run();
    assertEquals(List.of(false, true), accepting);
  }
}
