package dev.dedalus.node;

import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.EscapeTest;
import dev.dedalus.node.RuleExecutor.Stepped;
import dev.dedalus.node.flow.ValueBytes;
import dev.dedalus.node.gate.Barriers;
import dev.dedalus.node.gate.GateEnd;
import dev.dedalus.node.gate.Stepper;
import dev.dedalus.placement.Shard;
import dev.dedalus.progress.ShardState;
import dev.dedalus.semantics.Relation;
import dev.dedalus.timer.Clock;
import dev.dedalus.timer.Timers;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;

/**
 * Runs the steps of one shard during one incarnation. It owns the shard's rule executor, its timers
 * and its queue of arrivals. An unsharded node has one stepper. Used by one thread.
 */
final class ShardStepper implements ShardState, Stepper {
  private final RuleExecutor executor;
  private final Clock clock;
  private final Timers timers;
  private final RowTimers keyedTimers;
  private final Set<String> requests;
  private final NodeCounters counters;
  private final ShardCounters shardCounters;
  private final GateEnd gate;
  private final Barriers barriers;
  private final Deque<Fact> waiting = new ArrayDeque<>();
  private final StepSize size;
  private long waitingBytes;
  private boolean started;
  private volatile boolean isStepping;
  private Optional<String> abandonment = Optional.empty();
  private boolean stopAnnounced;
  private boolean isClosed;

  /** The periods of a joint step's new rows begin at its commit, so that no timer is early. */
  private boolean hasUnstartedTimers;

  /** The earliest deadline of all timers, cached so that an idle shard costs a pass very little. */
  private long dueNanos;

  private boolean hasDeadline;
  private long resumeNanos;
  private boolean paused;

  /** The arrivals of the current step, its time so far, and the time that it should not exceed. */
  private int stepArrivals;

  private long stepNanos;
  private long targetNanos;

  /** The time at which the last step, or the last level of a paused one, has ended. */
  private long endNanos;

  /**
   * Creates a stepper that has not run a step.
   *
   * @param requests the names of the request relations, for metrics
   * @param gate the stage between steps and messages
   */
  ShardStepper(
      Shard shard,
      RuleExecutor executor,
      Clock clock,
      Timers timers,
      Set<String> requests,
      NodeCounters counters,
      GateEnd gate) {
    this.executor = executor;
    this.clock = clock;
    this.timers = timers;
    this.keyedTimers = executor.timers();
    this.requests = Set.copyOf(requests);
    this.counters = counters;
    this.shardCounters = counters.of(shard);
    this.size = new StepSize(shardCounters.stepFailures.get() > 0);
    this.gate = gate;
    this.barriers = gate.barriers();
    updateDeadline(clock.nanos());
  }

  RuleExecutor executor() {
    return executor;
  }

  GateEnd gate() {
    return gate;
  }

  @Override
  public List<Row> rowsOf(String name, LongPredicate firstColumn) {
    return executor.rowsOf(name, firstColumn);
  }

  /** Returns the rule that a step is in; empty between steps. Any thread may call this. */
  Optional<String> runningRule() {
    return isStepping
        ? Optional.of(executor.runningRule().orElse("an unknown rule"))
        : Optional.empty();
  }

  @Override
  public Optional<String> takeAbandonment() {
    Optional<String> taken = abandonment;
    abandonment = Optional.empty();
    return taken;
  }

  @Override
  public boolean holds(String relation) {
    return executor.holds(relation);
  }

  @Override
  public void arrived(Fact fact) {
    waiting.add(fact);
    waitingBytes += ValueBytes.of(fact.row());
  }

  /** Queues {@code self::stopping()} ahead of the other arrivals, unless it has been queued. */
  void announceStop() {
    if (!stopAnnounced) {
      stopAnnounced = true;
      waiting.addFirst(Relation.stopping());
    }
  }

  /** Returns whether a step has taken the announcement, and the rules do not delay the stop. */
  boolean mayStop() {
    return !Relation.stopping().equals(waiting.peek()) && !executor.holds(Relation.BUSY);
  }

  /** Returns the number of queued arrivals. */
  int waiting() {
    return waiting.size() + executor.waiting();
  }

  /** Returns the size of the queued arrivals. */
  long waitingBytes() {
    return waitingBytes + executor.waitingBytes();
  }

  /** Returns the queued arrivals that are not in the executor. */
  List<Fact> waitingFacts() {
    return List.copyOf(waiting);
  }

  /** Sets whether steps may only apply the batches of a gate. */
  void setClosed(boolean closed) {
    isClosed = closed;
  }

  /** Returns whether no step may take arrivals now. */
  boolean refusesArrivals() {
    return isClosed || !gate.takesArrivals();
  }

  /** Returns whether no step can run until a message comes through the gate. */
  boolean awaitsGate() {
    return (refusesArrivals() || (barriers.isAwaited() && !hasCoveredArrivals()))
        && !gate.hasMore(!isClosed && waiting() > 0);
  }

  private boolean hasCoveredArrivals() {
    return barriers.facts(waiting.size()) > 0 || barriers.rows(executor.waiting()) > 0;
  }

  private boolean isDue(long now) {
    return hasDeadline && dueNanos - now <= 0;
  }

  /** Returns whether the first step has completed. */
  boolean hasStarted() {
    return started;
  }

  /**
   * Takes no arrivals and fires no timers before the given time. The pause ends early when the
   * arrivals of a full step are queued, so that they leave room for those of other shards.
   */
  void pauseUntil(long nanos) {
    resumeNanos = nanos;
    paused = true;
  }

  private boolean isPaused(long now) {
    return paused
        && resumeNanos - now > 0
        && waiting() < StepSize.MAX
        && waitingBytes() < StepSize.BYTES;
  }

  /** Returns whether an arrival or a due timer waits for a step. */
  boolean hasInput(long now) {
    return (hasCoveredArrivals() || isDue(barriers.dueBy(now))) && !isPaused(now) && !isClosed;
  }

  /** Returns whether another pass has work to do for this shard, apart from timers. */
  boolean hasMore(long now) {
    return (!refusesArrivals() && (hasCoveredArrivals() || gate.wantsStep()) && !isPaused(now))
        || gate.hasMore(hasInput(now))
        || (hasUnstartedTimers && !gate.isUncommitted());
  }

  /** Returns the nanoseconds until the shard needs a pass, or {@link Long#MAX_VALUE} for never. */
  long nanosLeft(long now) {
    if (isPaused(now)) {
      return resumeNanos - now;
    }
    if (paused) {
      return 0;
    }
    boolean mayFire = !refusesArrivals() && (!barriers.isAwaited() || isDue(barriers.dueBy(now)));
    return Math.min(
        gate.nanosLeft(now), hasDeadline && mayFire ? Math.max(0, dueNanos - now) : Long.MAX_VALUE);
  }

  /**
   * Runs a step if there is input, or if no step has run yet. At a gate, the gate messages come
   * first. Downstream of a gate, each batch has a step of its own, and the first batch triggers the
   * first step.
   *
   * @param target the duration that later steps should not exceed
   * @return the time at which the last step ended, or {@code now} if there was none
   */
  long run(long now, long target) {
    paused = isPaused(now);
    endNanos = now;
    targetNanos = target;
    long requestsBefore = counters.requestsTaken.get();
    Optional<StepBatch> batch = gate.take(hasInput(now));
    while (batch.isPresent()) {
      step(List.of(), batch.get(), 0);
      batch = gate.takeMore(endNanos - now < target);
    }
    gate.continueJointStep(this, hasInput(endNanos));
    if (hasUnstartedTimers) {
      startTimers(endNanos);
    }
    boolean steps = !refusesArrivals() && (!started || hasInput(endNanos) || gate.wantsStep());
    if (steps && !gate.tryTakeOver(this)) {
      List<Fact> arrivals = started ? take(endNanos) : List.of();
      step(arrivals, StepBatch.EMPTY, limitWith(arrivals));
    }
    if (steps || paused) {
      shardCounters.arrivalsWaiting.set(waiting());
    }
    shardCounters.requestsTaken.add(counters.requestsTaken.get() - requestsBefore);
    if (!isClosed) {
      barriers.request(waiting.size(), executor.waiting(), isDue(endNanos), endNanos);
    }
    gate.endPass();
    return endNanos;
  }

  @SuppressWarnings("MixedMutabilityReturnType") // a wrapper would slow down every step
  private List<Fact> take(long now) {
    boolean isDue = isDue(barriers.dueBy(now));
    int covered = barriers.facts(waiting.size());
    if (!isDue && covered == 0) {
      return List.of();
    }
    List<Fact> arrivals = new ArrayList<>(Math.min(waiting.size(), size.most()));
    if (isDue) {
      for (String timer : timers.take(now)) {
        arrivals.add(new Fact(timer, Row.EMPTY));
      }
      // Timers that keep firing must leave room for the messages that would cancel them.
      int room = limitWith(arrivals) - arrivals.size();
      arrivals.addAll(
          keyedTimers.take(room - Math.min(waiting(), room / 2), barriers.dueBy(now), now));
    }
    int timerEvents = arrivals.size();
    int limit = Math.min(limitWith(arrivals), timerEvents + covered);
    long leftBytes = waitingBytes - StepSize.BYTES;
    while (arrivals.size() < limit && waitingBytes > leftBytes) {
      Fact fact = waiting.remove();
      waitingBytes -= ValueBytes.of(fact.row());
      if (requests.contains(fact.relation())) {
        counters.requestsTaken.increment();
      }
      arrivals.add(fact);
    }
    barriers.took(arrivals.size() - timerEvents, 0);
    return arrivals;
  }

  /** Returns the limit on the arrivals of a step, in which timers never take the last place. */
  private int limitWith(List<Fact> taken) {
    return Math.max(size.most(), taken.size() + 1);
  }

  @Override
  public boolean hasEscapingArrival(EscapeTest test) {
    IntFunction<Value> noColumns = Row.EMPTY::get;
    return keyedTimers.due(barriers.dueBy(endNanos)).stream()
            .anyMatch(timer -> test.escapes(timer, noColumns))
        || waiting.stream()
            .limit(Math.min(size.most() + 1, barriers.facts(waiting.size())))
            .anyMatch(fact -> test.escapes(fact.relation(), fact.row()::get))
        || executor.hasEscaping(test, Math.min(size.most() + 1, barriers.rows(executor.waiting())));
  }

  /** What the executor takes in a step, with the clock. */
  private record Input(List<Fact> facts, int most) {}

  private Input input(List<Fact> arrivals, int limit) {
    stepArrivals =
        limit == 0 ? 0 : arrivals.size() + barriers.rows(executor.waitingWithin(StepSize.BYTES));
    int most = Math.min(limit, stepArrivals);
    barriers.took(0, most - arrivals.size());
    Optional<ClockReading> reading =
        executor.readsClock() || gate.forwardsClock()
            ? gate.readClock(clock, started && stepArrivals > 0)
            : Optional.empty();
    return reading.isPresent() && executor.readsClock()
        ? new Input(reading.get().addedTo(arrivals), most + 1)
        : new Input(arrivals, most);
  }

  private void step(List<Fact> arrivals, StepBatch batch, int limit) {
    long before = resume();
    Input input = input(arrivals, limit);
    finish(executor.step(input.facts(), batch, input.most()), before);
  }

  @Override
  public PausedStep begin(boolean takesArrivals) {
    long before = resume();
    boolean takes = takesArrivals && started && !isClosed;
    List<Fact> arrivals = takes ? take(endNanos) : List.of();
    Input input = input(arrivals, takes ? limitWith(arrivals) : 0);
    PausedStep step = executor.begin(input.facts(), input.most());
    suspend(before);
    return changes -> {
      long resumed = resume();
      PausedStep.Output output = step.advance(changes);
      suspend(resumed);
      return output;
    };
  }

  @Override
  public void complete() {
    long before = resume();
    finish(executor.step(List.of(), StepBatch.EMPTY, 0), before);
  }

  private long resume() {
    isStepping = true;
    return clock.nanos();
  }

  private void suspend(long resumedNanos) {
    isStepping = false;
    endNanos = clock.nanos();
    stepNanos += endNanos - resumedNanos;
  }

  private void finish(Stepped stepped, long resumedNanos) {
    suspend(resumedNanos);
    started = true;
    size.took(stepArrivals, stepNanos, targetNanos, stepped.counts().rows());
    counters.stepNanos.add(stepNanos);
    counters.steps.increment();
    if (!stepped.counts().abandoned().isEmpty()) {
      abandonment = Optional.of(stepped.counts().abandoned().getLast().withoutData());
    }
    stepped.counts().abandoned().forEach(counters.abandoned::report);
    counters.ticks.add(stepped.counts().ticks());
    counters.rowsDerived.add(stepped.counts().rows());
    shardCounters.stepNanos.add(stepNanos);
    shardCounters.steps.increment();
    stepNanos = 0;
    gate.stepped(stepped.batches(), stepped.sends(), stepped.unsent());
    startTimers(endNanos);
  }

  private void startTimers(long now) {
    hasUnstartedTimers = gate.isUncommitted();
    if (!hasUnstartedTimers) {
      keyedTimers.begin(now);
      updateDeadline(now);
    }
  }

  private void updateDeadline(long now) {
    long left =
        Math.min(
            timers.nanosLeft(now).orElse(Long.MAX_VALUE),
            keyedTimers.nanosLeft(now).orElse(Long.MAX_VALUE));
    hasDeadline = left != Long.MAX_VALUE;
    dueNanos = now + left;
  }
}
