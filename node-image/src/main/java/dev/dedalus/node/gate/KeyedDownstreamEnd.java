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

/** Runs a {@link KeyedDownstream} in a node. */
public final class KeyedDownstreamEnd implements GateEnd, ReplayingEnd {
  private final KeyedDownstream<CoveredArrivals.Received> protocol;
  private final CoveredArrivals covered;
  private final GateContext context;
  private final String upstream;

  private boolean hasStarted;
  private @Nullable Fact outboxEnd;
  private @Nullable OutboxMismatchException mismatch;

  KeyedDownstreamEnd(GateContext context, Gate gate) {
    String feedback = gate.feedback().name();
    String to = context.across(gate).getFirst();
    this.context = context;
    this.upstream = to;
    this.protocol =
        new KeyedDownstream<>(
            context.placement(),
            gate,
            context.node().partition(),
            context.stored().rows(),
            context.stored(),
            row -> context.peers().send(to, feedback, row));
    this.covered = new CoveredArrivals(protocol, context);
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
    covered.update();
    return batch;
  }

  @Override
  public Optional<StepBatch> takeMore(boolean hasTime) {
    return hasTime ? take(false) : Optional.empty();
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
    return covered;
  }

  @Override
  public boolean isRecovering() {
    return protocol.isRecovering();
  }

  @Override
  public boolean mustReplay() {
    return protocol.mustReplay();
  }

  @Override
  public void replay(WalSchema schema, DurableRowSource rows, ChangeBuffer changes)
      throws IOException {
    context
        .metrics()
        .replayedBatches
        .add(BatchReplay.run(context.placement(), context.node(), schema, rows, protocol, changes));
  }

  @Override
  public void continueAt(GateEnd successor) {
    successor.arrived(upstream, Objects.requireNonNull(outboxEnd));
  }
}
