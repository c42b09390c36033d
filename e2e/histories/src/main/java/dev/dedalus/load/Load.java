package dev.dedalus.load;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Concurrent clients that each have one request in flight, until the load is closed. The clients
 * are numbered from 1, and each has a virtual thread. The first failure of a client stops them all.
 */
public final class Load implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(50);

  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private final Thread[] threads;
  private volatile boolean stopped;
  private long answers;
  private long lastAnswerNanos;
  private Waits waits = Waits.NONE;

  /** The requests of a load. */
  public interface Workload {
    /** Sends a client's next request, and returns when it is answered. */
    void ask(int client, SplittableRandom random) throws Exception;
  }

  /** A fixed sequence of requests. */
  public interface Batch {
    /** Sends one of the requests, and returns when it is answered. */
    void ask(int client, int index) throws Exception;
  }

  /**
   * How long the clients waited during a period.
   *
   * @param longestWaitMillis the longest wait for the answer to one request
   * @param longestSilenceMillis the longest time in which no client got an answer
   */
  public record Waits(long answers, long longestWaitMillis, long longestSilenceMillis) {
    private static final Waits NONE = new Waits(0, 0, 0);
  }

  /** Starts the clients. */
  public Load(int clients, long seed, Workload workload) {
    this(clients, seed, workload, false);
  }

  private Load(int clients, long seed, Workload workload, boolean once) {
    stopped = once;
    threads = new Thread[clients];
    for (int i = 0; i < clients; i++) {
      int client = i + 1;
      threads[i] =
          Thread.startVirtualThread(
              () -> run(workload, client, new SplittableRandom(seed + client)));
    }
  }

  /** Sends the requests with the indexes from 0 to {@code count - 1}, and waits for all answers. */
  public static void complete(int clients, int count, Batch batch) {
    AtomicInteger next = new AtomicInteger();
    Workload remaining =
        (client, _) -> {
          for (int index = next.getAndIncrement(); index < count; index = next.getAndIncrement()) {
            batch.ask(client, index);
          }
        };
    new Load(clients, 0, remaining, true).stop();
  }

  private void run(Workload workload, int client, SplittableRandom random) {
    try {
      do {
        long start = System.nanoTime();
        workload.ask(client, random);
        recordAnswer(start);
      } while (!stopped && !failure.isDone());
    } catch (Throwable failed) {
      failure.completeExceptionally(failed);
    }
  }

  private synchronized void recordAnswer(long startNanos) {
    long now = System.nanoTime();
    long silenceNanos = answers++ == 0 ? 0 : now - lastAnswerNanos;
    lastAnswerNanos = now;
    waits =
        new Waits(
            waits.answers() + 1,
            Math.max(waits.longestWaitMillis(), Duration.ofNanos(now - startNanos).toMillis()),
            Math.max(waits.longestSilenceMillis(), Duration.ofNanos(silenceNanos).toMillis()));
  }

  private synchronized long answers() {
    return answers;
  }

  /** Returns the waits since the previous call, or since the start. */
  public synchronized Waits takeWaits() {
    Waits taken = waits;
    waits = Waits.NONE;
    lastAnswerNanos = System.nanoTime();
    return taken;
  }

  /** Waits for further answers. Only the clients' own timeouts limit the wait. */
  public void awaitAnswers(int more) {
    awaitAnswers(more, Duration.ofNanos(Long.MAX_VALUE));
  }

  /** Waits for further answers, and fails if they take longer than the limit. */
  public void awaitAnswers(int more, Duration limit) {
    long wanted = answers() + more;
    long start = System.nanoTime();
    while (answers() < wanted) {
      throwFailure();
      if (System.nanoTime() - start > limit.toNanos() || Thread.currentThread().isInterrupted()) {
        throw new AssertionError("only " + answers() + " of " + wanted + " answers came in time");
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Returns a future that completes, exceptionally, when a client fails. */
  public CompletableFuture<Void> failure() {
    return failure;
  }

  /** Waits for the answers to the requests in flight, and throws the failure of any client. */
  public void stop() {
    stopped = true;
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException timedOut) {
      Thread.currentThread().interrupt();
      throw new AssertionError("requests were still in flight", timedOut);
    }
    throwFailure();
  }

  private void throwFailure() {
    if (failure.isDone()) {
      throw new AssertionError("a client failed", failure.exceptionNow());
    }
  }

  @Override
  public void close() {
    stop();
  }
}
