package dev.dedalus.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Completes futures, and thereby runs the user's callbacks, away from the connection's thread. One
 * thread does so in order. If its callbacks delay the others, each of those gets a virtual thread.
 */
final class Completions {
  /** Beyond this many futures whose callbacks have not returned, a client refuses new requests. */
  static final int PENDING_MAX = 65_536;

  private static final long DELAY_MILLIS_MAX = 100;

  private final AtomicInteger pending = new AtomicInteger();
  private final ThreadPoolExecutor inOrder =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("dedalus-callbacks").daemon().factory(),
          (late, _) -> Thread.startVirtualThread(late));

  private final class Completion implements Runnable {
    private final Runnable action;
    private final long queuedNanos = System.nanoTime();

    Completion(Runnable action) {
      this.action = action;
    }

    @Override
    public void run() {
      try {
        action.run();
      } finally {
        pending.decrementAndGet();
      }
    }
  }

  /** Starts the thread now, so that a failure to start it reaches the caller and hangs no call. */
  Completions() {
    inOrder.prestartCoreThread();
  }

  void add(Runnable action) {
    pending.incrementAndGet();
    inOrder.execute(new Completion(action));
  }

  boolean isFull() {
    return pending.get() >= PENDING_MAX;
  }

  /** Unblocks the queue if it is late. Returns whether completions are still queued. */
  boolean check() {
    if (inOrder.getQueue().peek() instanceof Completion oldest
        && System.nanoTime() - oldest.queuedNanos
            > TimeUnit.MILLISECONDS.toNanos(DELAY_MILLIS_MAX)) {
      runQueuedAtOnce();
    }
    return !inOrder.getQueue().isEmpty();
  }

  private void runQueuedAtOnce() {
    List<Runnable> queued = new ArrayList<>();
    inOrder.getQueue().drainTo(queued);
    queued.forEach(Thread::startVirtualThread);
  }

  /** Ends the thread. A callback may call this too. */
  void close() {
    inOrder.shutdown();
    try {
      var _ = inOrder.awaitTermination(DELAY_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    runQueuedAtOnce();
  }
}
