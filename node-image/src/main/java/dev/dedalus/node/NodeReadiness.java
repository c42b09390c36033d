package dev.dedalus.node;

import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.gate.EscapeTest;
import dev.dedalus.health.Metric;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.quota.AnswerUsage;
import dev.dedalus.timer.Clock;
import dev.dedalus.transport.RowSink;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.wal.DurableRowSink;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tracks whether a node is ready and, if not, what it waits for (docs/internals/processes.md). Each
 * incarnation becomes ready once and stays ready until shutdown. The node's thread updates the
 * state, and any thread may read it.
 *
 * <p>The exception is a component that recovers from peers. It may have to fetch its state again
 * while it runs, so it is ready only while its readiness relation holds.
 *
 * <p>Each hosted shard has its own readiness, and the node is ready when all its shards are.
 *
 * <p>If the program declares no readiness condition, a node is ready as soon as it is reachable,
 * because pods that are replaced one at a time must not wait for each other.
 *
 * <p>In a restart group, one part evaluates the readiness condition of the logical node. The other
 * parts delay their readiness, so that an observer who counts ready processes first sees that the
 * evaluating part is not ready.
 */
final class NodeReadiness {
  /** Exceeds the time that an observer needs to notice that a process is no longer ready. */
  static final long SEEN_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Clock clock;
  private final long delayNanos;
  private final boolean revocable;
  private final Optional<String> relation;
  private final Optional<String> firstStep;
  private final ShardRange shards;

  /** One bit for each shard that is not ready, at the shard's index. */
  private volatile long unready;

  /** One bit for each shard that has not run a step in this incarnation. */
  private volatile long unstepped;

  private volatile long readyFromNanos;
  private volatile boolean reachable;
  private volatile boolean stopping;

  /** Creates the state of a node that has no peer addresses yet. */
  NodeReadiness(Placement placement, PhysicalNode node, Clock clock) {
    this.clock = clock;
    this.revocable = placement.program().component(node.component()).recoversFromPeers();
    this.relation = placement.readiness(placement.part(node.part()));
    String others =
        CarryingParts.othersOf(placement, node).stream()
            .map(PhysicalNode::name)
            .collect(Collectors.joining(", "));
    boolean said = placement.program().component(node.component()).ready().isPresent();
    this.firstStep =
        Optional.of(
                others.isEmpty()
                    ? "waits for its first step"
                    : "waits for " + others + " to join its restart group")
            .filter(what -> said);
    this.shards = placement.shardsOf(node);
    reset();
    boolean anotherSays = relation.isEmpty() && said;
    this.delayNanos = anotherSays && !others.isEmpty() ? SEEN_NANOS : 0;
  }

  /** Returns why the node is not ready, as a phrase that follows its name; empty if it is ready. */
  Optional<String> waitsFor() {
    if (stopping) {
      return Optional.of("is shutting down");
    }
    if (!reachable) {
      return Optional.of("waits for the addresses of its peers");
    }
    Optional<String> life = lifeWaitsFor();
    return life.isEmpty() && clock.nanos() - readyFromNanos < 0
        ? Optional.of("waits briefly, because its logical node has just restarted")
        : life;
  }

  private Optional<String> lifeWaitsFor() {
    // The order matters: a step clears its bit in "unstepped" after it has updated "unready".
    boolean allStepped = unstepped == 0;
    long waiting = unready;
    if (waiting == 0) {
      return Optional.empty();
    }
    return allStepped
        ? relation.map(name -> "waits for `" + name + "`" + inShards(waiting)).or(() -> firstStep)
        : firstStep;
  }

  private String inShards(long waiting) {
    if (shards.count() == 1) {
      return "";
    }
    return BitSet.valueOf(new long[] {waiting}).stream()
        .mapToObj(String::valueOf)
        .collect(
            Collectors.joining(
                ", ", Long.bitCount(waiting) == 1 ? " in shard " : " in shards ", ""));
  }

  /** Registers the metrics of the hosted shards, if the plan has several shards. */
  void register(MeterRegistry registry) {
    if (shards.count() > 1) {
      Metric.SHARDS_HOSTED.gauge(registry, shards::size);
      for (Shard shard : shards.shards()) {
        Metric.SHARD_READY.gauge(
            registry,
            () -> reachable && !stopping && (unready & 1L << shard.index()) == 0 ? 1 : 0,
            ShardCounters.LABEL,
            String.valueOf(shard.index()));
      }
    }
  }

  /** Whether every shard has run a step, and the readiness condition, if any, has held in it. */
  boolean hasHeld() {
    return unstepped == 0 && unready == 0;
  }

  /** Records that the peer addresses are known. */
  void reachable() {
    reachable = true;
  }

  /** Records that the node is shutting down. */
  void stopping() {
    stopping = true;
  }

  /**
   * Resets readiness for a new incarnation, and wraps its executors to observe their steps.
   *
   * @param executors one for each hosted shard, in order
   */
  List<RuleExecutor> startLife(List<RuleExecutor> executors) {
    reset();
    return IntStream.range(0, shards.size())
        .<RuleExecutor>mapToObj(at -> new Watched(executors.get(at), shards.first() + at))
        .toList();
  }

  private void reset() {
    long all = -1L >>> (Long.SIZE - shards.size()) << shards.first();
    unstepped = all;
    unready = firstStep.isPresent() ? all : 0;
  }

  private final class Watched implements RuleExecutor {
    private final RuleExecutor executor;

    private final long bit;

    private Watched(RuleExecutor executor, int shard) {
      this.bit = 1L << shard;
      this.executor = executor;
    }

    @Override
    public Stepped step(List<Fact> arrivals, StepBatch batch, int most) {
      Stepped result = executor.step(arrivals, batch, most);
      long waiting = unready;
      if ((waiting & bit) != 0 || isLost()) {
        readyFromNanos = clock.nanos() + delayNanos;
        boolean holds = relation.isEmpty() || executor.holds(relation.get());
        unready = holds ? waiting & ~bit : waiting | bit;
      }
      long first = unstepped;
      if ((first & bit) != 0) {
        unstepped = first & ~bit;
      }
      return result;
    }

    @Override
    public PausedStep begin(List<Fact> arrivals, int most) {
      return executor.begin(arrivals, most);
    }

    @Override
    public boolean hasEscaping(EscapeTest test, int most) {
      return executor.hasEscaping(test, most);
    }

    private boolean isLost() {
      return revocable && relation.isPresent() && !executor.holds(relation.get());
    }

    @Override
    public Optional<String> runningRule() {
      return executor.runningRule();
    }

    @Override
    public boolean readsClock() {
      return executor.readsClock();
    }

    @Override
    public long unsentBytes() {
      return executor.unsentBytes();
    }

    @Override
    public Optional<RowSink> rows() {
      return executor.rows();
    }

    @Override
    public void send(int most) {
      executor.send(most);
    }

    @Override
    public int waiting() {
      return executor.waiting();
    }

    @Override
    public long waitingBytes() {
      return executor.waitingBytes();
    }

    @Override
    public int waitingWithin(long bytes) {
      return executor.waitingWithin(bytes);
    }

    @Override
    public void reclaim() {
      executor.reclaim();
    }

    @Override
    public RowTimers timers() {
      return executor.timers();
    }

    @Override
    public OptionalLong peakStateBytes() {
      return executor.peakStateBytes();
    }

    @Override
    public List<Row> rowsOf(String name, LongPredicate firstColumn) {
      return executor.rowsOf(name, firstColumn);
    }

    @Override
    public Map<String, Long> rowsCarried() {
      return executor.rowsCarried();
    }

    @Override
    public AnswerUsage answerUsage(String table) {
      return executor.answerUsage(table);
    }

    @Override
    public void handOut(DurableRowSink to) throws MalformedFrameException {
      executor.handOut(to);
    }

    @Override
    public boolean holds(String name) {
      return executor.holds(name);
    }
  }
}
