package dev.dedalus.operator;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Lets running reconciles finish before the Operator SDK stops. The SDK empties its caches before
 * it waits for them, so they would take every plan, StatefulSet and claim for deleted.
 */
final class ActiveReconciles {

  private final ReadWriteLock running = new ReentrantReadWriteLock();
  private volatile boolean draining;

  /** Runs work that reads the caches. Returns empty instead once {@link #drain} has been called. */
  <T> Optional<T> run(Supplier<T> work) {
    running.readLock().lock();
    try {
      return draining ? Optional.empty() : Optional.of(work.get());
    } finally {
      running.readLock().unlock();
    }
  }

  /** Refuses further work, and returns whether the running work has finished in time. */
  boolean drain(Duration limit) {
    draining = true;
    try {
      if (!running.writeLock().tryLock(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        return false;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    running.writeLock().unlock();
    return true;
  }
}
