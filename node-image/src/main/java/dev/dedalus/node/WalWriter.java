package dev.dedalus.node;

import dev.dedalus.timer.Clock;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The thread that writes a node's WAL. Waking it, and being woken by it, costs as much as a small
 * write to a fast disk. While it is idle, the node's thread may therefore do such a write itself.
 */
final class WalWriter implements Executor {
  /** Larger changes come from a busy node, whose next steps should overlap the fsync. */
  static final int DIRECT_BYTES_MAX = 64 * 1024;

  /** The node reads no message during its own write, so recent writes must have been this fast. */
  static final long DIRECT_NANOS_MAX = 2_000_000;

  /** The number of writes that the average covers, roughly. */
  private static final int AVERAGED_WRITES = 16;

  private final Executor thread;
  private final Clock clock;
  private final AtomicInteger unfinished = new AtomicInteger();
  private final ReentrantLock lock = new ReentrantLock();
  private long averageNanos;
  private volatile boolean blocksCaller;

  WalWriter(Executor thread, Clock clock) {
    this.thread = thread;
    this.clock = clock;
  }

  /** Runs a task on the writer thread, after all earlier tasks and writes. */
  @Override
  public void execute(Runnable task) {
    unfinished.incrementAndGet();
    thread.execute(() -> {
      lock.lock();
      try {
        task.run();
      } finally {
        lock.unlock();
        unfinished.decrementAndGet();
      }
    });
  }

  /**
   * Runs a write on either thread, after all earlier tasks.
   *
   * @param hasSpace whether the write needs no new disk space; asked only while no task runs
   */
  void write(int bytes, BooleanSupplier hasSpace, Runnable write) {
    if (bytes <= DIRECT_BYTES_MAX && unfinished.get() == 0 && lock.tryLock()) {
      try {
        if (averageNanos <= DIRECT_NANOS_MAX && hasSpace.getAsBoolean()) {
          blocksCaller = true;
          runTimed(write);
          return;
        }
      } finally {
        blocksCaller = false;
        lock.unlock();
      }
    }
    execute(() -> runTimed(write));
  }

  /** Returns whether the node's thread is in a write. Any thread may call this. */
  boolean blocksCaller() {
    return blocksCaller;
  }

  private void runTimed(Runnable write) {
    long start = clock.nanos();
    write.run();
    averageNanos += (clock.nanos() - start - averageNanos) / AVERAGED_WRITES;
  }
}
