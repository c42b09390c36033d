package dev.dedalus.admin.transfer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** The clock and the threads of a coordinator, which a simulation replaces. */
public interface Scheduler {
  /** Real time and virtual threads. */
  Scheduler SYSTEM =
      new Scheduler() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void sleep(long nanos) {
          LockSupport.parkNanos(nanos);
        }

        @Override
        public <T> List<Future<T>> invokeAll(List<Callable<T>> tasks) throws InterruptedException {
          try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAll(tasks);
          }
        }
      };

  /** Returns a monotonic time. */
  long nanos();

  /** Blocks for at most this long. */
  void sleep(long nanos);

  /** Runs tasks concurrently, and returns when all of them have finished. */
  <T> List<Future<T>> invokeAll(List<Callable<T>> tasks) throws InterruptedException;

  /** An action on one item. */
  interface Action<T> {
    /** Performs the action. */
    void apply(T item) throws IOException;
  }

  /**
   * Applies an action to all items concurrently, and returns when it has finished for all of them.
   *
   * @throws IOException the failure of the first item that has failed, in the order of the items
   */
  default <T> void forEach(Collection<T> items, Action<T> action) throws IOException {
    List<Callable<Object>> tasks = new ArrayList<>();
    for (T item : items) {
      tasks.add(() -> {
        action.apply(item);
        return true;
      });
    }
    List<IOException> failures = failures(tasks);
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  /** Runs tasks concurrently, and returns the I/O errors that they throw, in their order. */
  default List<IOException> failures(List<Callable<Object>> tasks) {
    List<IOException> failures = new ArrayList<>();
    try {
      for (Future<Object> task : invokeAll(tasks)) {
        try {
          var _ = task.get();
        } catch (ExecutionException failed) {
          switch (failed.getCause()) {
            case IOException cause -> failures.add(cause);
            case RuntimeException defect -> throw defect;
            case Error error -> throw error;
            case null, default -> throw new IllegalStateException(failed);
          }
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      failures.add(new InterruptedIOException("the state transfer was interrupted"));
    }
    return failures;
  }
}
