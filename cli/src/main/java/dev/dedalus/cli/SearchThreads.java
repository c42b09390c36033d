package dev.dedalus.cli;

import dev.dedalus.testing.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongConsumer;

/** The threads and the deadline of the search in one test. */
final class SearchThreads implements Workers, AutoCloseable {
  private final int count;
  private final ExecutorService pool;
  private final long startNanos = System.nanoTime();
  private final long budgetNanos;
  private final LongConsumer progress;
  private final Runnable found;

  /** Starts the budget, which is unlimited if it is empty. */
  SearchThreads(int count, Optional<Duration> budget, LongConsumer progress, Runnable found) {
    this.count = count;
    this.pool = Executors.newFixedThreadPool(count);
    this.budgetNanos = budget.map(Duration::toNanos).orElse(Long.MAX_VALUE);
    this.progress = progress;
    this.found = found;
  }

  @Override
  public int count() {
    return count;
  }

  @Override
  public void runAll(List<Runnable> jobs) {
    try {
      CompletableFuture.allOf(
              jobs.stream()
                  .map(job -> CompletableFuture.runAsync(job, pool))
                  .toArray(CompletableFuture[]::new))
          .join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  @Override
  public boolean hasTime() {
    return System.nanoTime() - startNanos < budgetNanos;
  }

  @Override
  public void progress(long runs) {
    progress.accept(runs);
  }

  @Override
  public void found() {
    found.run();
  }

  @Override
  public void close() {
    pool.close();
  }
}
