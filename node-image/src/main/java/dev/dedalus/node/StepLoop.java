package dev.dedalus.node;

import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.node.flow.ArrivalThrottle;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.node.gate.GateContext;
import dev.dedalus.node.gate.GateDrain;
import dev.dedalus.node.gate.GateEnd;
import dev.dedalus.node.gate.KeyedDownstreamEnd;
import dev.dedalus.node.gate.PassEnd;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.progress.ProgressMonitor;
import dev.dedalus.quota.AnswerUsage;
import dev.dedalus.semantics.Request;
import dev.dedalus.timer.Clock;
import dev.dedalus.timer.TimerSpec;
import dev.dedalus.timer.Timers;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.RowSink;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.DurableRowSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The step loop of a node, independent of network and threads. A pass runs one step for each hosted
 * shard that has arrivals or due timers. The steps of a pass share one WAL write and one flush.
 * Used by one thread.
 *
 * <p>The busy shards divide {@link StepSize#NANOS} evenly. A pass that has used that time ends, and
 * the next pass begins with the following shard, so no shard steps twice while another one waits.
 */
final class StepLoop implements ArrivalThrottle.Arrivals {
  private final int firstShard;
  private final ShardStepper[] shards;
  private final Optional<RowSink> rows;
  private final MessageSender sender;
  private final Clock clock;
  private final NodeCounters counters;
  private final DurabilityBarrier barrier;
  private Optional<GateDrain> drain = Optional.empty();
  private StoredGateRows gateRows = StoredGateRows.unlogged();

  /** The position in {@link #shards} of the shard whose turn it is. */
  private int turn;

  private boolean started;

  private boolean stopped;
  private Mode mode = Mode.OPEN;
  private boolean isDrained;

  /** What passes do at a gate that copies drain. */
  enum Mode {
    OPEN,
    /** They only complete the steps that the upstream node has committed. */
    FENCED,
    /** The same, until the node {@link #isDrained}. */
    PAUSING
  }

  /**
   * Creates a loop that has not run a step.
   *
   * @param shards the steppers of consecutive shards, beginning with {@code firstShard}
   * @param barrier holds messages until their changes are durable
   */
  StepLoop(
      int firstShard,
      List<ShardStepper> shards,
      MessageSender sender,
      Clock clock,
      NodeCounters counters,
      DurabilityBarrier barrier) {
    this.firstShard = firstShard;
    this.shards = shards.toArray(ShardStepper[]::new);
    this.rows =
        ShardDemultiplexer.of(
            firstShard,
            shards.stream().flatMap(shard -> shard.executor().rows().stream()).toList());
    this.sender = sender;
    this.clock = clock;
    this.counters = counters;
    this.barrier = barrier;
  }

  /**
   * Creates the loop for a new incarnation.
   *
   * @param executors one for each hosted shard, in order
   * @param gateRows the rows of a logged gate that were loaded with the executors' rows
   */
  static StepLoop of(
      NodeSettings settings,
      Epoch life,
      List<RuleExecutor> executors,
      StoredGateRows gateRows,
      NetworkMessageSender sender,
      Clock clock,
      NodeCounters counters,
      DurabilityBarrier barrier) {
    return of(
        settings,
        settings.shards().shards(),
        life,
        executors,
        gateRows,
        sender,
        clock,
        counters,
        barrier);
  }

  /** Creates a loop for some consecutive shards of the node, with one executor for each. */
  static StepLoop of(
      NodeSettings settings,
      List<Shard> hosted,
      Epoch life,
      List<RuleExecutor> executors,
      StoredGateRows gateRows,
      NetworkMessageSender sender,
      Clock clock,
      NodeCounters counters,
      DurabilityBarrier barrier) {
    Placement placement = settings.placement();

    Set<String> requests =
        placement.program().requests().stream().map(Request::relation).collect(Collectors.toSet());
    SplittableRandom jitter = new SplittableRandom(life.random() + life.startMillis());
    Timers timers = new Timers(TimerSpec.of(placement, settings.node()), jitter, clock.nanos());
    List<ShardStepper> shards = new ArrayList<>();
    Optional<GateDrain> drain = Optional.empty();
    for (Shard shard : hosted) {
      RuleExecutor executor = executors.get(shards.size());
      GateContext context =
          new GateContext(
              placement,
              settings.node(),
              sender.inShard(shard),
              gateRows,
              barrier.changes(),
              barrier.prepared(),
              clock,
              MemoryBudget.PROCESS.gateBytes(),
              counters.gate);
      GateEnd gate = GateEnd.of(context, executor);
      drain = GateDrain.of(context, gate);
      shards.add(
          new ShardStepper(
              shard, executor, clock, timers.forAnotherShard(), requests, counters, gate));
    }
    StepLoop loop =
        new StepLoop(hosted.getFirst().index(), shards, sender, clock, counters, barrier);
    loop.drain = drain;
    loop.gateRows = gateRows;
    return loop;
  }

  /** Queues an arrival of a hosted shard for the next pass. */
  void arrived(int shard, Fact fact) {
    shards[shard - firstShard].arrived(fact);
  }

  /** Queues a gate message for the next pass. A plan with gates has only one shard. */
  void cameThroughGate(String from, Fact fact) {
    if (drain.isEmpty() || !drain.get().tryReceive(from, fact)) {
      shards[0].gate().arrived(from, fact);
    }
  }

  /** Sets what the next passes do. Only a node at a gate that copies drain has other modes. */
  void setMode(Mode next) {
    mode = next;
    shards[0].setClosed(next != Mode.OPEN);
  }

  /** Returns whether the node may pause for a copy, once the current write has ended. */
  boolean isDrained() {
    return isDrained;
  }

  /** Ends or cancels a pause for a copy. */
  void resumeGate() {
    isDrained = false;
    drain.ifPresent(GateDrain::resume);
  }

  /** Returns the replay that must precede the first step, if it can run now. */
  Optional<PendingReplay> pendingReplay() {
    return shards[0].gate() instanceof KeyedDownstreamEnd end
            && end.mustReplay()
            && !barrier.isWriting()
        ? Optional.of(new PendingReplay(end, shards[0].waitingFacts()))
        : Optional.empty();
  }

  /**
   * What remains of a loop whose node must replay logged batches. Dropping the loop keeps the heap
   * from holding the node's rows twice.
   */
  record PendingReplay(KeyedDownstreamEnd gate, List<Fact> arrivals) {
    /** Continues in a loop that has loaded the durable result of the replay. */
    void continueIn(StepLoop successor) {
      gate.continueAt(successor.shards[0].gate());
      arrivals.forEach(successor.shards[0]::arrived);
    }
  }

  /**
   * Runs a pass. The first pass runs the first step of every shard, however long that takes.
   *
   * @return whether another pass has work to do immediately
   * @throws dev.dedalus.evaluate.StepException if a step exceeds a limit; discard the loop
   * @throws IllegalStateException if a gate message is missing; the node must stop
   */
  boolean pass() {
    counters.blocked.set(sender.isBlocked() ? 1 : 0);
    if (barrier.isWriting()) {
      return false;
    }
    if (mayStep()) {
      return runSteps();
    }
    if (barrier.hasOverlapped() || shards[0].gate().answersWhileBlocked()) {
      // The peer that blocks this node may be waiting for the messages of those passes.
      write();
    }
    return false;
  }

  /**
   * Like {@link #pass}, but also runs during an fsync, provided that enough arrivals wait. Smaller
   * steps would cost more than the overlap saves.
   */
  boolean passOrOverlap() {
    boolean wantsOverlap =
        barrier.isWriting()
            && started
            && mode == Mode.OPEN
            && isBacklogged()
            && mayStep()
            && shards[0].gate().allowsOverlap();
    return (wantsOverlap && barrier.tryOverlap(sender)) ? runSteps() : pass();
  }

  private boolean mayStep() {
    return !stopped && !sender.isBlocked();
  }

  private boolean isBacklogged() {
    return waiting() >= (long) StepSize.MIN * shards.length;
  }

  private long waiting() {
    long waiting = 0;
    for (ShardStepper shard : shards) {
      waiting += shard.waiting();
    }
    return waiting;
  }

  @Override
  public boolean isFull() {
    long bytes = shards[0].gate().queuedBytes();
    for (ShardStepper shard : shards) {
      bytes += shard.waitingBytes();
    }
    return bytes >= MemoryBudget.PROCESS.arrivalBytes();
  }

  @Override
  public boolean dependsOnSiblings() {
    return sender.isBlocked() || shards[0].awaitsGate();
  }

  /** Frees the memory that no step has freed, because the node is idle. */
  void reclaim() {
    for (ShardStepper shard : shards) {
      shard.executor().reclaim();
    }
  }

  private boolean runSteps() {
    long start = clock.nanos();
    long targetNanos = StepSize.NANOS / Math.max(1, busyShards(start));
    long now = start;
    int left = shards.length;
    for (; left > 0 && (now - start < StepSize.NANOS || !started); left--) {
      now = shards[turn].run(now, targetNanos);
      turn = turn + 1 == shards.length ? 0 : turn + 1;
    }
    started = shards[0].hasStarted();

    return endPass(now) || left > 0;
  }

  private int busyShards(long now) {
    int busy = 0;
    for (ShardStepper shard : shards) {
      busy += shard.hasInput(now) ? 1 : 0;
    }
    return busy;
  }

  private boolean endPass(long now) {
    GateEnd gate = shards[0].gate();
    sender.holdArrivals(
        mode != Mode.OPEN || (shards[0].refusesArrivals() && shards[0].waiting() >= StepSize.MAX));
    isDrained = mode == Mode.PAUSING && drain.orElseThrow().tryPause();
    write();
    boolean more = false;
    for (ShardStepper shard : shards) {
      more |= shard.hasMore(now);
    }
    counters.arrivalsWaiting.set(waiting());
    counters.gate.update(gate);
    return more;
  }

  private void write() {
    switch (shards[0].gate().beforeWrite()) {
      case PassEnd.Write _ -> barrier.endPass(sender);
      case PassEnd.Hold _ -> sender.flush();
      case PassEnd.Prepare(long number) -> barrier.prepare(sender, number);
    }
  }

  /** Returns the process of the group whose silence keeps this node from stepping. */
  Optional<String> silentPeer() {
    return shards[0].gate().silentPeer();
  }

  /** Returns whether the rows in memory have the changes of a joint step that may never commit. */
  boolean isUncommitted() {
    return shards[0].gate().isUncommitted();
  }

  /**
   * Advances an orderly stop. The first call queues {@code self::stopping()} in every shard. Once
   * no shard derives {@code self::busy()}, no further step runs.
   *
   * @return whether the last step has run, and its messages are no longer held for an fsync
   */
  boolean tryStop() {
    if (!started || barrier.isPaused()) {
      return true;
    }
    boolean agreed = !isUncommitted();
    for (ShardStepper shard : shards) {
      shard.announceStop();
      agreed &= shard.mayStop();
    }
    stopped |= agreed;
    return stopped && !barrier.isWriting() && !barrier.hasOverlapped();
  }

  /** Returns the shard whose step has failed, after {@link #pass} has thrown an exception. */
  int failedShard() {
    return firstShard + turn;
  }

  /** Shows the logs of all shards to a monitor, once they have run their first steps. */
  void checkLogs(ProgressMonitor monitor) {
    // The clock of the steps leaves out the pauses after failures.
    long now = Clock.SYSTEM.nanos();
    if (started && monitor.isDue(now)) {
      monitor.checkLogs(index -> shards[index - firstShard], now);
    }
  }

  /** Shows the running step, if any, to a monitor. Any thread may call this. */
  void checkStep(ProgressMonitor monitor) {
    monitor.checkStep(
        counters.steps.get(),
        Arrays.stream(shards).flatMap(shard -> shard.runningRule().stream()).findFirst());
  }

  /** Pauses one shard; see {@link ShardStepper#pauseUntil}. */
  void pauseUntil(int shard, long nanos) {
    shards[shard - firstShard].pauseUntil(nanos);
  }

  /** Returns whether all shards have completed the first step of this incarnation. */
  boolean hasStarted() {
    return started;
  }

  /**
   * Returns the sink for encoded messages of all hosted shards, if the executors have sinks.
   * Messages that may have to outlast their executor must arrive as facts.
   */
  Optional<RowSink> rows() {
    return shards[0].gate().isRecovering() ? Optional.empty() : rows;
  }

  /** Returns the nanoseconds until a timer requires a pass, or empty if no timer does. */
  OptionalLong nanosLeft() {
    long now = clock.nanos();
    long left = Long.MAX_VALUE;
    for (ShardStepper shard : shards) {
      left = Math.min(left, shard.nanosLeft(now));
    }
    return stopped || left == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(left);
  }

  /** Passes the durable rows of all shards to a sink, with their numbers in the WAL. */
  void handOut(DurableRowSink to) throws IOException {
    try {
      for (ShardStepper shard : shards) {
        shard.executor().handOut(to);
      }
      gateRows.handOut(to);
    } catch (MalformedFrameException wrong) {
      throw new IOException("a durable row of the node cannot be decoded", wrong);
    }
  }

  /** Returns the most heap space that the state needs, or empty if the executor cannot count it. */
  OptionalLong peakStateBytes() {
    long total = 0;
    for (ShardStepper shard : shards) {
      OptionalLong bytes = shard.executor().peakStateBytes();
      if (bytes.isEmpty()) {
        return bytes;
      }
      total += bytes.getAsLong();
    }
    return OptionalLong.of(total);
  }

  /** Returns the size of these tables of stored answers in all shards. */
  AnswerUsage answerUsage(List<String> tables) {
    AnswerUsage size = AnswerUsage.NONE;
    for (ShardStepper shard : shards) {
      for (String table : tables) {
        size = size.plus(shard.executor().answerUsage(table));
      }
    }
    return size;
  }

  /** Returns whether a relation has a row in some shard. */
  boolean holds(String relation) {
    return Stream.of(shards).anyMatch(shard -> shard.holds(relation));
  }

  /** Publishes the metrics that are too expensive to update in every step. */
  void publish() {
    Map<String, Long> carried = new TreeMap<>();
    for (ShardStepper shard : shards) {
      shard.executor().rowsCarried().forEach((name, rows) -> carried.merge(name, rows, Long::sum));
    }
    counters.carried(carried);
  }
}
