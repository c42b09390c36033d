package dev.dedalus.operator.plan;

import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.PlanningStoppedException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one job at a time, each within a budget of CPU time.
 *
 * <p>A job that has used a twelfth of the budget is preempted if a new job waits. It starts again
 * when no new job is left, and is then preempted at once. To prevent starvation, a job that has
 * lost a whole budget in this way runs to its end.
 *
 * <p>A check is usually followed by a search. A preempted job waits briefly for that search,
 * because preempting it again can kill the planner process, and the search would then run in a cold
 * JVM.
 */
final class PlanningQueue {
  private static final int SLICES = 12;

  /** The wait for the job that follows an urgent one is the budget divided by this number. */
  private static final int FOLLOW_UP_WAITS = 30;

  /** Elapsed time counts a tenth, which ends a job that blocks, but spares one on a busy host. */
  private static final int WAITS_MAX = 10;

  private final Executor thread;
  private final long budgetNanos;
  private final LongSupplier cpuNanos;
  private final Deque<Job> fresh = new ArrayDeque<>();
  private final Deque<Job> preempted = new ArrayDeque<>();
  private boolean expectsFollowUp;

  /** Work that can be stopped and started again. */
  abstract static class Job {
    private boolean isUrgent;
    private boolean isCancelled;
    private long lostNanos;

    /** Does the work, or throws {@link PlanningStoppedException} when told to stop. */
    abstract void run(CancellationToken cancellation);

    abstract void exceededBudget();
  }

  PlanningQueue(Executor thread, Duration budget, LongSupplier cpuNanos) {
    this.thread = thread;
    this.budgetNanos = budget.toNanos();
    this.cpuNanos = cpuNanos;
  }

  /** Adds a job, unless the executor's queue is full. An urgent job precedes all that wait. */
  synchronized boolean offer(Job job, boolean isUrgent) {
    try {
      thread.execute(this::finishOne);
    } catch (RejectedExecutionException full) {
      return false;
    }
    job.isUrgent = isUrgent;
    notifyAll();
    return isUrgent ? fresh.offerFirst(job) : fresh.offerLast(job);
  }

  synchronized void cancel(Job job) {
    job.isCancelled = true;
    fresh.remove(job);
    preempted.remove(job);
  }

  private void finishOne() {
    Job job = next();
    while (job != null && !attempt(job)) {
      job = next();
    }
  }

  private synchronized @Nullable Job next() {
    if (expectsFollowUp && !preempted.isEmpty()) {
      awaitFresh();
    }
    Job job = fresh.isEmpty() ? preempted.poll() : fresh.poll();
    expectsFollowUp = job != null && job.isUrgent;
    return job;
  }

  private synchronized void awaitFresh() {
    long deadline = System.nanoTime() + budgetNanos / FOLLOW_UP_WAITS;
    try {
      while (fresh.isEmpty() && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns false if the job has to run again. */
  private boolean attempt(Job job) {
    long start = System.nanoTime();
    long startCpu = cpuNanos.getAsLong();
    LongSupplier spent =
        () -> Math.max(cpuNanos.getAsLong() - startCpu, (System.nanoTime() - start) / WAITS_MAX);
    try {
      job.run(() -> mustStop(job, spent.getAsLong()));
      return true;
    } catch (PlanningStoppedException stopped) {
      if (spent.getAsLong() > budgetNanos) {
        job.exceededBudget();
        return true;
      }
      return !requeue(job, spent.getAsLong());
    }
  }

  private synchronized boolean mustStop(Job job, long spentNanos) {
    boolean isPreemptible =
        job.lostNanos + spentNanos > budgetNanos / SLICES && job.lostNanos < budgetNanos;
    return isAbandoned(job) || spentNanos > budgetNanos || (isPreemptible && !fresh.isEmpty());
  }

  private synchronized boolean requeue(Job job, long spentNanos) {
    job.lostNanos += spentNanos;
    return !isAbandoned(job) && preempted.add(job);
  }

  private static boolean isAbandoned(Job job) {
    return job.isCancelled || Thread.currentThread().isInterrupted();
  }
}
