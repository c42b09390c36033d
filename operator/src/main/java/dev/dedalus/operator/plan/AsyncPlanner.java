package dev.dedalus.operator.plan;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.PlanningStoppedException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs checks and plan searches in the background, and caches their outcomes by the hash of their
 * inputs. The listener is notified when an outcome is available.
 *
 * <p>An outcome stays while a protocol asks for it. Of the others, the latest {@value #KEPT_MAX}
 * stay, up to {@value #KEPT_CHARACTERS_MAX} characters. Work that no protocol asks for is
 * cancelled. Only a failure that may be transient is retried, {@value #RETRIES_MAX} times with
 * doubling pauses. It remains the outcome until then.
 */
public final class AsyncPlanner {
  static final int KEPT_MAX = 256;
  static final int KEPT_CHARACTERS_MAX = 8_000_000;
  static final int RETRIES_MAX = 5;
  static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

  private static final Logger LOG = Logger.getLogger(AsyncPlanner.class);

  private final PlanningQueue queue;
  private final BiConsumer<Duration, Runnable> scheduler;
  private final Kind<CheckOutcome> checks;
  private final Kind<PlanOutcome> searches;
  private final SequencedMap<String, Task<?>> tasks = new LinkedHashMap<>(16, 0.75f, true);

  /** The tasks that each protocol has asked for in its current round. */
  private final Map<ResourceID, Set<Task<?>>> rounds = new HashMap<>();

  private volatile Consumer<ResourceID> listener = protocol -> {};

  /** What differs between checks and searches. The meter takes nanoseconds and an outcome. */
  private record Kind<T>(
      Class<T> type,
      boolean isUrgent,
      BiFunction<Reason, String, T> failure,
      String overBudget,
      BiConsumer<Long, T> meter) {}

  /** Creates a planner for work that uses the CPU time of the executor's thread. */
  public AsyncPlanner(Executor thread, Duration budget, PlanningMetrics metrics) {
    this(thread, budget, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime, metrics);
  }

  /**
   * Creates a planner with an empty cache.
   *
   * @param thread may refuse work: the question must be asked again then
   * @param budget the CPU time of one check or search
   * @param cpuNanos the CPU time of all work so far, as read on the executor's thread
   */
  public AsyncPlanner(
      Executor thread, Duration budget, LongSupplier cpuNanos, PlanningMetrics metrics) {
    this(thread, budget, cpuNanos, metrics, AsyncPlanner::runLater);
  }

  AsyncPlanner(
      Executor thread,
      Duration budget,
      LongSupplier cpuNanos,
      PlanningMetrics metrics,
      BiConsumer<Duration, Runnable> scheduler) {
    this.scheduler = scheduler;
    queue = new PlanningQueue(thread, budget, cpuNanos);
    checks =
        new Kind<>(
            CheckOutcome.class,
            true,
            CheckOutcome.Failed::new,
            "the program was not checked in " + budget.toSeconds() + " s: make it smaller",
            (_, _) -> {});
    searches =
        new Kind<>(
            PlanOutcome.class,
            false,
            PlanOutcome.Failed::new,
            "no plan was found in "
                + budget.toSeconds()
                + " s: lower spec.goals, or disable rewrites with spec.plan.rewrites.disabled",
            metrics::planned);
  }

  private static void runLater(Duration pause, Runnable action) {
    CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS).execute(action);
  }

  /** Who is told which protocol's question has its answer. */
  public void listen(Consumer<ResourceID> told) {
    listener = told;
  }

  /**
   * The outcome, if there is one already; else the asker is told when to ask again.
   *
   * @param inputs hash of what the plan is made from
   * @param search throws {@link PlanningStoppedException} when cancelled, and may then run again
   */
  public Optional<PlanOutcome> ask(
      ResourceID asker, String inputs, Function<CancellationToken, PlanOutcome> search) {
    return outcome(asker, "search/" + inputs, searches, search);
  }

  /**
   * Like {@link #ask}. Checks precede searches, because a reconcile cannot continue without one.
   */
  public Optional<CheckOutcome> check(
      ResourceID asker, String inputs, Function<CancellationToken, CheckOutcome> check) {
    return outcome(asker, "check/" + inputs, checks, check);
  }

  private synchronized <T> Optional<T> outcome(
      ResourceID asker, String key, Kind<T> kind, Function<CancellationToken, T> work) {
    Task<?> task = tasks.get(key);
    if (task == null) {
      task = new Task<>(kind, work);
      if (!queue.offer(task, kind.isUrgent())) {
        return Optional.empty();
      }
      tasks.put(key, task);
    }
    task.askers.add(asker);
    rounds.computeIfAbsent(asker, _ -> new HashSet<>()).add(task);
    return Optional.ofNullable(task.outcome).map(kind.type()::cast);
  }

  /** Withdraws the questions that a protocol has not repeated since the previous call. */
  public synchronized void endRound(ResourceID asker) {
    Set<Task<?>> asked = Objects.requireNonNullElse(rounds.remove(asker), Set.of());
    int kept = 0;
    long characters = 0;
    for (var latest = tasks.sequencedValues().reversed().iterator(); latest.hasNext(); ) {
      Task<?> task = latest.next();
      if (!asked.contains(task)) {
        task.askers.remove(asker);
      }
      if (task.askers.isEmpty()) {
        kept++;
        characters += task.characters;
        if (task.outcome == null
            || task.isUnreliable
            || kept > KEPT_MAX
            || characters > KEPT_CHARACTERS_MAX) {
          queue.cancel(task);
          latest.remove();
        }
      }
    }
  }

  /** Withdraws all questions of a deleted protocol. */
  public synchronized void forget(ResourceID asker) {
    rounds.remove(asker);
    endRound(asker);
  }

  private final class Task<T> extends PlanningQueue.Job {
    private final Kind<T> kind;
    private final Set<ResourceID> askers = new LinkedHashSet<>();

    /** Cleared at the end, because it refers to the text of the program. */
    private @Nullable Function<CancellationToken, T> work;

    private @Nullable T outcome;
    private int characters;
    private long startNanos;
    private int retries;

    /** Whether the outcome can depend on more than the inputs, so that an edit should retry it. */
    private boolean isUnreliable;

    Task(Kind<T> kind, Function<CancellationToken, T> work) {
      this.kind = kind;
      this.work = work;
    }

    @Override
    void run(CancellationToken cancellation) {
      startNanos = System.nanoTime();
      Function<CancellationToken, T> attempt = Objects.requireNonNull(work);
      try {
        T result = attempt.apply(cancellation);
        isUnreliable = false;
        finish(result);
      } catch (PlanningStoppedException stopped) {
        throw stopped;
      } catch (PlannerFailure failure) {
        fail(failure.reason(), String.valueOf(failure.getMessage()));
        if (failure.isTransient()) {
          retryLater(attempt);
        }
      } catch (RuntimeException | Error defect) {
        LOG.error("planning failed with an internal error", defect);
        fail(
            Reason.Defect,
            "planning failed with an internal error; please report it with the operator's log");
        retryLater(attempt);
      }
    }

    private void retryLater(Function<CancellationToken, T> attempt) {
      if (retries < RETRIES_MAX) {
        scheduler.accept(FIRST_PAUSE.multipliedBy(1L << retries++), () -> retry(attempt));
      }
    }

    private void retry(Function<CancellationToken, T> attempt) {
      synchronized (AsyncPlanner.this) {
        if (!askers.isEmpty()) {
          work = attempt;
          if (!queue.offer(this, false)) {
            retryLater(attempt);
          }
        }
      }
    }

    @Override
    void exceededBudget() {
      fail(Reason.PlanningTooLong, kind.overBudget());
    }

    private void fail(Reason reason, String message) {
      isUnreliable = reason == Reason.Defect || reason == Reason.PlanningOutOfMemory;
      finish(kind.failure().apply(reason, message));
    }

    private void finish(T result) {
      kind.meter().accept(System.nanoTime() - startNanos, result);
      List<ResourceID> waiting;
      synchronized (AsyncPlanner.this) {
        work = null;
        outcome = result;
        characters = result.toString().length();
        waiting = List.copyOf(askers);
      }
      waiting.forEach(listener);
    }
  }
}
