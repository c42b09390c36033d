package dev.dedalus.node;

import dev.dedalus.engine.CompiledNode;
import dev.dedalus.engine.StoreInspector;
import dev.dedalus.engine.io.Inbox;
import dev.dedalus.engine.io.InboxEscapeTest;
import dev.dedalus.engine.io.NetworkContext;
import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepCounts;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.gate.EscapeTest;
import dev.dedalus.health.StepHeartbeat;
import dev.dedalus.node.RuleExecutor.Stepped;
import dev.dedalus.quota.AnswerUsage;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.wal.DurableRowSink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Executes compiled rules, reading messages from the network's buffers and writing to them
 * directly. At a gate it holds its outgoing messages until they are released.
 */
final class CompiledExecutor implements RuleExecutor {
  private final CompiledNode steps;
  private final NodeCounters counters;
  private final Inbox rows;
  private final RowTimers timers;
  private final int[] requests;
  private final boolean readsClock;
  private final WireRelations relations;
  private @Nullable InboxEscapeTest tested;
  private long requestsTaken;
  private long unread;

  /**
   * Connects a compiled node to the network.
   *
   * @param requests the numbers of the request relations, for metrics
   */
  CompiledExecutor(CompiledNode steps, NodeCounters counters, NetworkContext wire, int[] requests) {
    this.steps = steps;
    this.counters = counters;
    this.rows = steps.connect(wire);
    this.timers = steps.time();
    this.requests = requests.clone();
    this.relations = wire.relations();
    if (wire.placement().readsSignal(wire.placement().part(wire.self().part()), Relation.WORKING)) {
      steps
          .budget()
          .onProgress(new StepHeartbeat(wire.network()::reportWorking, System::nanoTime)::progress);
    }
    this.readsClock = wire.placement().readsClock(wire.placement().part(wire.self().part()));
  }

  @Override
  public Stepped step(List<Fact> arrivals, StepBatch batch, int most) {
    CompiledNode.Result result = steps.step(arrivals, batch, most);
    count();
    return new Stepped(
        result.sends(),
        result.unsent(),
        result.batches(),
        new StepCounts(
            result.ticks(),
            result.rows(),
            new LinkedHashMap<>(),
            List.of(),
            steps.budget().abandoned()));
  }

  @Override
  public PausedStep begin(List<Fact> arrivals, int most) {
    return steps.begin(arrivals, most);
  }

  @Override
  public boolean hasEscaping(EscapeTest test, int most) {
    if (tested == null) {
      tested = new InboxEscapeTest(test, relations, rows);
    }
    return tested.hasEscaping(most);
  }

  private void count() {
    long taken = 0;
    for (int request : requests) {
      taken += steps.taken(request);
    }
    counters.requestsTaken.add(taken - requestsTaken);
    requestsTaken = taken;
    counters.messagesUnread.add(steps.unread() - unread);
    unread = steps.unread();
  }

  @Override
  public void send(int most) {
    steps.send(most);
  }

  @Override
  public long unsentBytes() {
    return steps.unsentBytes();
  }

  @Override
  public Optional<RowSink> rows() {
    return Optional.of(rows);
  }

  @Override
  public int waiting() {
    return steps.waiting();
  }

  @Override
  public long waitingBytes() {
    return rows.bytes();
  }

  @Override
  public int waitingWithin(long bytes) {
    return rows.sizeWithin(bytes);
  }

  @Override
  public void reclaim() {
    steps.reclaim();
  }

  @Override
  public boolean readsClock() {
    return readsClock;
  }

  @Override
  public RowTimers timers() {
    return timers;
  }

  @Override
  public OptionalLong peakStateBytes() {
    return OptionalLong.of(steps.peakStateBytes());
  }

  @Override
  public List<Row> rowsOf(String name, LongPredicate firstColumn) {
    return steps.contents().rowsOf(name, firstColumn);
  }

  @Override
  public Map<String, Long> rowsCarried() {
    return steps.carriedCounts();
  }

  @Override
  public void handOut(DurableRowSink to) throws MalformedFrameException {
    steps.handOut(to);
  }

  @Override
  public boolean holds(String relation) {
    return steps.holds(relation);
  }

  @Override
  public AnswerUsage answerUsage(String table) {
    StoreInspector contents = steps.contents();
    long rows = contents.carriedCount(table);
    long values = contents.blobBytes(table);
    OptionalLong measured = contents.peakBytes(table);
    return measured.isPresent()
        ? AnswerUsage.measured(rows, values, measured.getAsLong())
        : AnswerUsage.estimated(rows, values);
  }

  @Override
  public Optional<String> runningRule() {
    return steps.budget().runningRule();
  }
}
