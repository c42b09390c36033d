package dev.dedalus.node.gate;

import dev.dedalus.engine.BatchReplay;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.KeyedDownstream;
import dev.dedalus.gate.MessageKind;
import dev.dedalus.gate.OutboxMismatchException;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSource;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs a {@link KeyedDownstream} in a node, and counts the arrivals that its markers cover. */
public final class KeyedDownstreamEnd implements GateEnd, Barriers {
  private final KeyedDownstream<Received> protocol;
  private final GateContext context;
  private final String upstream;

  /** Until the first marker, no arrival and no timer is covered. */
  private Received covered;

  private long factsTaken;
  private long rowsTaken;
  private boolean hasStarted;
  private @Nullable Fact outboxEnd;
  private @Nullable OutboxMismatchException mismatch;

  /** The arrivals that the node had received in this incarnation at some time. */
  private record Received(long facts, long rows, long nanos) {}

  KeyedDownstreamEnd(GateContext context, Gate gate) {
    String feedback = gate.feedback().name();
    String to = context.across(gate).getFirst();
    this.context = context;
    this.upstream = to;
    this.covered = new Received(0, 0, context.nanos().getAsLong() - 1);
    this.protocol =
        new KeyedDownstream<>(
            context.placement(),
            gate,
            context.node().partition(),
            context.stored().rows(),
            context.stored(),
            row -> context.peers().send(to, feedback, row));
  }

  @Override
  public void arrived(String from, Fact fact) {
    if (!from.equals(upstream)) {
      throw GateEnd.unexpectedSender(from, fact);
    }
    if (MessageKind.of(fact.row()) == MessageKind.OUTBOX_END) {
      outboxEnd = fact;
    }
    try {
      protocol.received(fact.row());
    } catch (OutboxMismatchException lost) {
      mismatch = lost;
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws OutboxMismatchException if this WAL or the upstream node's has lost writes
   */
  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    if (mismatch != null) {
      throw mismatch;
    }
    Optional<StepBatch> batch = protocol.next();
    Received latest = protocol.covered().orElse(covered);
    if (!latest.equals(covered)) {
      covered = latest;
      context.metrics().barrierNanos.add(context.nanos().getAsLong() - latest.nanos());
    }
    return batch;
  }

  @Override
  public boolean takesManyBatches() {
    return true;
  }

  @Override
  public boolean takesArrivals() {
    return hasStarted;
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    hasStarted = true;
    sends.forEach(context.sender()::send);
  }

  @Override
  public void endPass() {
    protocol.acknowledge();
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return protocol.hasMore();
  }

  @Override
  public int outstanding() {
    return 0;
  }

  @Override
  public long queuedBytes() {
    return protocol.queuedBytes();
  }

  @Override
  public Barriers barriers() {
    return this;
  }

  @Override
  public int facts(int waiting) {
    return Math.clamp(covered.facts() - factsTaken, 0, waiting);
  }

  @Override
  public int rows(int waiting) {
    return Math.clamp(covered.rows() - rowsTaken, 0, waiting);
  }

  @Override
  public long dueBy(long now) {
    return covered.nanos();
  }

  @Override
  public void took(int facts, int rows) {
    factsTaken += facts;
    rowsTaken += rows;
  }

  @Override
  public void request(int waitingFacts, int waitingRows, boolean isTimerDue, long now) {
    if (protocol.mayRequestBarrier()
        && (isTimerDue || facts(waitingFacts) < waitingFacts || rows(waitingRows) < waitingRows)) {
      context.metrics().barriers.increment();
      protocol.requestBarrier(
          new Received(factsTaken + waitingFacts, rowsTaken + waitingRows, now));
    }
  }

  @Override
  public boolean isAwaited() {
    return !protocol.mayRequestBarrier();
  }

  @Override
  public boolean isRecovering() {
    return protocol.isRecovering();
  }

  /** Whether the node lacks logged batches, which it must {@link #replay} before any step. */
  public boolean mustReplay() {
    return protocol.mustReplay();
  }

  /**
   * Replays the missing batches. The caller must make the changes durable, load the node's rows
   * again, and then call {@link #continueAt}.
   *
   * @param rows the node's durable rows
   */
  public void replay(WalSchema schema, DurableRowSource rows, ChangeBuffer changes)
      throws IOException {
    context
        .metrics()
        .replayedBatches
        .add(BatchReplay.run(context.placement(), context.node(), schema, rows, protocol, changes));
  }

  /** Repeats the end of the outbox for the end that has the replayed rows. */
  public void continueAt(GateEnd successor) {
    successor.arrived(upstream, Objects.requireNonNull(outboxEnd));
  }
}
