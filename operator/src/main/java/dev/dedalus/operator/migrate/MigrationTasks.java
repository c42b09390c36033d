package dev.dedalus.operator.migrate;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Runs the slow steps of live migrations on background threads and remembers the latest {@value
 * #KEPT_MAX} results. The listener is notified when a task finishes.
 */
public final class MigrationTasks {
  private static final int KEPT_MAX = 256;

  /** The delay before a failed task is retried. The running plan serves in the meantime. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /** The delay before a failed task is retried if requests wait for it. */
  private static final Duration URGENT_PAUSE = Duration.ofSeconds(1);

  private final Executor threads;
  private final Executor urgentThreads;
  private final InstantSource clock;
  private final StateTransfer transfer;
  private final Map<String, Work> works = new LinkedHashMap<>(16, 0.75f, true);
  private volatile Consumer<ResourceID> listener = protocol -> {};

  /** A blocking step of a migration. */
  @FunctionalInterface
  public interface Task {
    /** Runs the step to completion. */
    void run() throws IOException;
  }

  /**
   * How long a completed transfer remains valid. An operator that was suspended for longer may have
   * lost its lease, and its successor may be transferring newer state.
   */
  static final Duration FRESH = Duration.ofSeconds(10);

  private static final class Work {
    private final String group;
    private final Duration pause;
    private boolean isOver;
    private Instant ended = Instant.MAX;
    private String failure = "";
    private Instant retried = Instant.MAX;

    Work(String group, Duration pause) {
      this.pause = pause;
      this.group = group;
    }
  }

  /**
   * Creates an instance without tasks.
   *
   * @param threads may reject a task, which the caller must then start again
   * @param urgentThreads likewise, for the tasks that requests wait for
   */
  public MigrationTasks(
      Executor threads, Executor urgentThreads, InstantSource clock, StateTransfer transfer) {
    this.threads = threads;
    this.urgentThreads = urgentThreads;
    this.clock = clock;
    this.transfer = transfer;
  }

  /** The state transfer that the tasks use. */
  public StateTransfer transfer() {
    return transfer;
  }

  /** Sets the listener that is told for which protocol a task has finished or failed. */
  public void listen(Consumer<ResourceID> told) {
    listener = told;
  }

  /** Whether the task with this key has finished without a failure. */
  synchronized boolean hasSucceeded(String key) {
    Work work = works.get(key);
    return work != null && work.isOver && work.failure.isEmpty();
  }

  /** Whether the task with this key succeeded at most {@link #FRESH} ago. */
  public synchronized boolean hasSucceededRecently(String key) {
    Work work = works.get(key);
    return work != null && hasSucceeded(key) && !clock.instant().isAfter(work.ended.plus(FRESH));
  }

  /**
   * Starts a task unless it is running, has succeeded, or failed less than {@link #PAUSE} ago.
   *
   * @param group names the tasks that {@link #isBusy} and {@link #failure} consider together
   * @param key everything that the task depends on; a result under another key does not count
   */
  synchronized void startOnce(ResourceID asker, String group, String key, Task task) {
    start(threads, asker, key, new Work(group, PAUSE), task);
  }

  /**
   * Like {@link #startOnce}, but never waits for a copy, and retries after {@link #URGENT_PAUSE}.
   * The key is its own group.
   */
  synchronized void startUrgent(ResourceID asker, String key, Task task) {
    start(urgentThreads, asker, key, new Work(key, URGENT_PAUSE), task);
  }

  /** Records a failure outside any task, which delays the migration like a failed task. */
  public synchronized void fail(String group, String failure) {
    Work work = new Work(group, PAUSE);
    finish(work, failure);
    remember(group + "/failed", work);
  }

  /** The time by which tasks and stages are measured. */
  Instant now() {
    return clock.instant();
  }

  private void start(Executor executor, ResourceID asker, String key, Work started, Task task) {
    Work work = works.get(key);
    if (work != null && !work.retried.isBefore(clock.instant())) {
      return;
    }
    works.remove(key);
    try {
      executor.execute(() -> run(asker, started, task));
    } catch (RejectedExecutionException full) {
      return;
    }
    remember(key, started);
  }

  private void remember(String key, Work work) {
    works.put(key, work);
    if (works.size() > KEPT_MAX) {
      works.remove(works.keySet().iterator().next());
    }
  }

  /** Like {@link #startOnce}, but also repeats a task that has succeeded. */
  synchronized void startAgain(ResourceID asker, String group, String key, Task task) {
    if (hasSucceeded(key)) {
      works.remove(key);
    }
    startOnce(asker, group, key, task);
  }

  /** Whether a task of this group is running. */
  public synchronized boolean isBusy(String group) {
    return works.values().stream().anyMatch(work -> work.group.equals(group) && !work.isOver);
  }

  /** The message of a task of this group that failed less than {@link #PAUSE} ago. */
  public synchronized Optional<String> failure(String group) {
    return works.values().stream()
        .filter(work -> work.group.equals(group) && !work.failure.isEmpty())
        .filter(work -> work.retried.isAfter(clock.instant()))
        .map(work -> work.failure)
        .findFirst();
  }

  private void run(ResourceID asker, Work work, Task task) {
    String failure = "";
    try {
      task.run();
    } catch (IOException | RuntimeException | Error reason) {
      failure = reason.getMessage() == null ? reason.toString() : reason.getMessage();
    }
    finish(work, failure);
    listener.accept(asker);
  }

  private synchronized void finish(Work work, String failure) {
    work.isOver = true;
    work.ended = clock.instant();
    work.failure = failure;
    work.retried = failure.isEmpty() ? Instant.MAX : clock.instant().plus(work.pause);
  }
}
