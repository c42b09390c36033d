package dev.dedalus.operator.plan;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.plan.search.CancellationToken;
import dev.dedalus.plan.search.PlanningStoppedException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Runs plan searches on background threads and caches the latest {@value #KEPT_MAX} outcomes by the
 * hash of their inputs. The listener is notified when an outcome is available.
 */
public final class AsyncPlanner {
  private static final Logger LOG = Logger.getLogger(AsyncPlanner.class);
  private static final int KEPT_MAX = 256;
  private static final int WAITS_MAX = 10;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final Executor threads;
  private final Duration budget;
  private final PlanningMetrics metrics;
  private final Map<String, Task> tasks = new LinkedHashMap<>(16, 0.75f, true);
  private volatile Consumer<ResourceID> listener = protocol -> {};

  private record Task(CompletableFuture<PlanOutcome> outcome, Set<ResourceID> askers) {}

  /**
   * Creates a planner with an empty cache.
   *
   * @param threads may refuse work: the question must be asked again then
   * @param budget of processor time, after which a search ends: what others on the machine do must
   *     not decide whether there is a plan. In all it may take {@value #WAITS_MAX} times as long
   */
  public AsyncPlanner(Executor threads, Duration budget, PlanningMetrics metrics) {
    this.threads = threads;
    this.budget = budget;
    this.metrics = metrics;
  }

  /** Who is told which protocol's question has its answer. */
  public void listen(Consumer<ResourceID> told) {
    listener = told;
  }

  /**
   * The outcome, if there is one already; else the asker is told when to ask again.
   *
   * @param inputs hash of what the plan is made from
   * @param search ends when its patience does, with {@link PlanningStoppedException}
   */
  public synchronized Optional<PlanOutcome> ask(
      ResourceID asker, String inputs, Function<CancellationToken, PlanOutcome> search) {
    Task task = tasks.get(inputs);
    if (task == null) {
      task = new Task(new CompletableFuture<>(), new LinkedHashSet<>());
      try {
        start(inputs, task, search);
      } catch (RejectedExecutionException full) {
        return Optional.empty();
      }
    }
    if (task.outcome().isDone()) {
      return Optional.of(task.outcome().join());
    }
    task.askers().add(asker);
    return Optional.empty();
  }

  private void start(String inputs, Task task, Function<CancellationToken, PlanOutcome> search) {
    tasks.put(inputs, task);
    if (tasks.size() > KEPT_MAX) {
      tasks.remove(tasks.keySet().iterator().next());
    }
    try {
      threads.execute(() -> run(task, search));
    } catch (RejectedExecutionException full) {
      tasks.remove(inputs);
      throw full;
    }
  }

  private void run(Task task, Function<CancellationToken, PlanOutcome> search) {
    long start = System.nanoTime();
    long startCpu = THREADS.getCurrentThreadCpuTime();
    CancellationToken cancellation =
        () ->
            THREADS.getCurrentThreadCpuTime() - startCpu > budget.toNanos()
                || System.nanoTime() - start > budget.toNanos() * WAITS_MAX
                || Thread.currentThread().isInterrupted();
    PlanOutcome outcome;
    try {
      outcome = search.apply(cancellation);
    } catch (PlanningStoppedException over) {
      if (Thread.currentThread().isInterrupted()) {
        return; // the process ends
      }
      outcome = overBudget(budget);
    } catch (RuntimeException | Error defect) {
      outcome = defect(defect);
    }
    metrics.planned(System.nanoTime() - start, outcome);
    finish(task, outcome);
  }

  private void finish(Task task, PlanOutcome outcome) {
    List<ResourceID> askers;
    synchronized (this) {
      task.outcome().complete(outcome);
      askers = List.copyOf(task.askers());
      task.askers().clear();
    }
    askers.forEach(listener);
  }

  private static PlanOutcome overBudget(Duration budget) {
    return new PlanOutcome.Failed(
        Reason.PlanningTooLong,
        "no plan was found in "
            + budget.toSeconds()
            + " s: lower spec.goals, or disable rewrites with spec.plan.rewrites.disabled");
  }

  private static PlanOutcome defect(Throwable defect) {
    LOG.error("planning failed with an internal error", defect);
    return new PlanOutcome.Failed(
        Reason.Defect,
        "planning failed with an internal error; please report it with the operator's log");
  }
}
