package dev.dedalus.node.gate;

import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.Heartbeats;
import dev.dedalus.gate.JointPartition;
import dev.dedalus.gate.OutboxMismatchException;
import dev.dedalus.placement.Gate;
import dev.dedalus.timer.Clock;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link JointPartition} in a node. A joint step begins only when all earlier changes are
 * written, so the changes of its pass are exactly those to prepare.
 */
public final class JointPartitionEnd implements GateEnd, ReplayingEnd {
  private final GateContext context;
  private final String coordinator;
  private final JointPartition<CoveredArrivals.Received> protocol;
  private final Heartbeats.Receiver heartbeats;
  private final Optional<CoveredArrivals> covered;
  private final HeldMessages held;
  private final Deque<StepBatch> batches = new ArrayDeque<>();

  /** The gate messages since the start, for the end that continues after a replay. */
  private final List<Fact> early = new ArrayList<>();

  private Optional<ClockReading> jointClock = Optional.empty();
  private PassEnd passEnd = PassEnd.WRITE;
  private boolean isSilent;

  /** Whether the last step was joint, so that the node's own arrivals come next. */
  private boolean owesLocalStep;

  private @Nullable OutboxMismatchException mismatch;

  JointPartitionEnd(GateContext context, Gate gate, UnsentMessages unsent) {
    String channel = gate.feedback().name();
    String to = context.across(gate).getFirst();
    Consumer<Row> feedback = row -> context.peers().send(to, channel, row);
    this.context = context;
    this.coordinator = to;
    this.held = new HeldMessages(context.sender(), unsent);
    this.heartbeats = new Heartbeats.Receiver(feedback, context.clock().nanos());
    this.protocol =
        new JointPartition<>(
            context.placement(),
            gate,
            context.node().partition(),
            context.stored().rows(),
            context.stored(),
            number -> hasPrepared(context, number),
            feedback);
    this.covered =
        context.placement().hasBarriers(gate)
            ? Optional.of(new CoveredArrivals(protocol, context))
            : Optional.empty();
  }

  private static boolean hasPrepared(GateContext context, long number) {
    try {
      return context.prepared().isPresent() && context.prepared().get().has(number);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public void arrived(String from, Fact fact) {
    if (!from.equals(coordinator)) {
      throw GateEnd.unexpectedSender(from, fact);
    }
    if (protocol.isRecovering()) {
      early.add(fact);
    }
    try {
      if (!heartbeats.tryReceive(fact.row())) {
        protocol.received(fact.row());
      }
    } catch (OutboxMismatchException lost) {
      mismatch = lost;
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws OutboxMismatchException if this node or the coordinator has lost writes
   */
  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    if (mismatch != null) {
      throw mismatch;
    }
    long now = context.clock().nanos();
    protocol.acknowledge();
    // After a replay, another end answers the ping.
    if (!protocol.isRecovering()) {
      heartbeats.advance(now);
    }
    isSilent = heartbeats.isSilent(now);
    covered.ifPresent(CoveredArrivals::update);
    if (protocol.mayCommit()) {
      commit();
    } else if (protocol.mayJoin()
        && !hasChanges()
        && !(owesLocalStep && arrivalsWait && takesArrivals())) {
      JointPartition.JointStep step = protocol.join();
      batches.addAll(step.batches());
      jointClock = step.clock();
      held.waitFor(0, 0);
    }
    return Optional.ofNullable(batches.poll());
  }

  private boolean hasChanges() {
    return context.changes().filter(changes -> !changes.isEmpty()).isPresent();
  }

  private void commit() {
    OptionalLong number = protocol.commit();
    if (number.isPresent()) {
      try {
        context
            .prepared()
            .orElseThrow()
            .commit(number.getAsLong(), context.changes().orElseThrow());
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
    held.settle(0);
    owesLocalStep = true;
  }

  @Override
  public Optional<StepBatch> takeMore(boolean hasTime) {
    return Optional.ofNullable(batches.poll());
  }

  @Override
  public boolean takesArrivals() {
    return protocol.mayStep() && !isSilent;
  }

  @Override
  public Optional<ClockReading> readClock(Clock clock, boolean hasArrivals) {
    if (protocol.isFrozen()) {
      return jointClock;
    }
    return hasArrivals ? Optional.of(protocol.localClock(clock.read())) : Optional.empty();
  }

  @Override
  public void stepped(List<StepBatch> outgoing, List<Message> sends, int unsent) {
    held.send(sends, unsent);
    jointClock = Optional.empty();
    owesLocalStep = false;
    if (protocol.isFrozen() && batches.isEmpty()) {
      protocol.vote(hasChanges());
      passEnd = hasChanges() ? new PassEnd.Prepare(protocol.nextNumber()) : PassEnd.WRITE;
    }
  }

  @Override
  public PassEnd beforeWrite() {
    PassEnd end = passEnd;
    passEnd = PassEnd.WRITE;
    return end;
  }

  @Override
  public boolean isUncommitted() {
    return protocol.isFrozen();
  }

  @Override
  public boolean allowsOverlap() {
    return !protocol.isFrozen() && !protocol.mayJoin();
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return protocol.mayJoin() || protocol.mayCommit();
  }

  @Override
  public int outstanding() {
    return 0;
  }

  @Override
  public long heldBytes() {
    return held.bytes();
  }

  @Override
  public Barriers barriers() {
    return covered.isPresent() ? covered.get() : Barriers.NONE;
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
    context.prepared().orElseThrow().commit(protocol.nextNumber(), changes);
    protocol.replay(new StoredGateRows(schema, changes));
    context.metrics().replayedBatches.increment();
  }

  @Override
  public void continueAt(GateEnd successor) {
    early.forEach(fact -> successor.arrived(coordinator, fact));
  }
}
