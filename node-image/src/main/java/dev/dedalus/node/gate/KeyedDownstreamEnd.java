package dev.dedalus.node.gate;

import dev.dedalus.engine.BatchReplay;
import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.Heartbeats;
import dev.dedalus.gate.KeyedDownstream;
import dev.dedalus.gate.MessageKind;
import dev.dedalus.gate.OutboxMismatchException;
import dev.dedalus.placement.Gate;
import dev.dedalus.timer.Clock;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link KeyedDownstream} in a node. A joint step begins only when all earlier changes are
 * written, so the unwritten changes at its end are exactly those to prepare.
 */
public final class KeyedDownstreamEnd implements GateEnd {
  private final GateContext context;
  private final Gate gate;
  private final String upstream;
  private final KeyedDownstream<CoveredArrivals.Received> protocol;
  private final Optional<Heartbeats.Receiver> heartbeats;
  private final Optional<CoveredArrivals> covered;
  private final UncommittedMessages held;

  /** The gate messages since the outbox, for the end that continues after a replay. */
  private final List<Fact> early = new ArrayList<>();

  private Optional<PausedStep> paused = Optional.empty();
  private OptionalLong preparing = OptionalLong.empty();

  /** Whether a joint step has begun here, and has not ended. */
  private boolean isJoined;

  private boolean isSilent;

  /** Whether the last step was joint, so that the node's own arrivals come next. */
  private boolean owesLocalStep;

  private @Nullable OutboxMismatchException mismatch;

  KeyedDownstreamEnd(GateContext context, Gate gate, UnsentMessages unsent) {
    String channel = gate.feedback().name();
    String to = context.across(gate).getFirst();
    Consumer<Row> feedback = row -> context.sender().toPeer(to, channel, row);
    this.context = context;
    this.gate = gate;
    this.upstream = to;
    this.held = new UncommittedMessages(context.sender(), unsent);
    this.heartbeats =
        Optional.of(gate)
            .filter(Gate::isJoint)
            .map(_ -> new Heartbeats.Receiver(feedback, context.clock().nanos()));
    this.protocol =
        new KeyedDownstream<>(
            context.placement(),
            gate,
            context.node().partition(),
            context.stored().rows(),
            context.stored(),
            number -> context.prepared().filter(file -> file.has(number)).isPresent(),
            feedback);
    this.covered =
        context.placement().hasBarriers(gate)
            ? Optional.of(new CoveredArrivals(protocol, context))
            : Optional.empty();
  }

  @Override
  public void arrived(String from, Fact fact) {
    if (!from.equals(upstream)) {
      throw GateEnd.unexpectedSender(from, fact);
    }
    if (protocol.isRecovering() && MessageKind.of(fact.row()) != MessageKind.RESENT) {
      early.add(fact);
    }
    try {
      if (heartbeats.isEmpty() || !heartbeats.get().tryReceive(fact.row())) {
        protocol.received(fact.row());
      }
    } catch (OutboxMismatchException lost) {
      mismatch = lost;
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws OutboxMismatchException if this node or the upstream node has lost writes
   */
  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    if (mismatch != null) {
      throw mismatch;
    }
    answerPing();
    if (protocol.mayCommit()) {
      commit();
    }
    return next();
  }

  private void answerPing() {
    // After a replay, another end answers the ping.
    if (heartbeats.isPresent() && !protocol.isRecovering()) {
      long now = context.clock().nanos();
      heartbeats.get().advance(now);
      isSilent = heartbeats.get().isSilent(now);
    }
  }

  private Optional<StepBatch> next() {
    Optional<StepBatch> batch = protocol.next();
    covered.ifPresent(CoveredArrivals::update);
    return batch;
  }

  private void commit() {
    try {
      OptionalLong number = protocol.commit();
      if (number.isPresent()) {
        context
            .prepared()
            .orElseThrow()
            .commit(number.getAsLong(), context.changes().orElseThrow());
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    held.commit();
    owesLocalStep = true;
  }

  @Override
  public Optional<StepBatch> takeMore(boolean hasTime) {
    return hasTime ? next() : Optional.empty();
  }

  @Override
  public void continueJointStep(Stepper stepper, boolean arrivalsWait) {
    if (protocol.mayJoin()
        && !hasChanges()
        && !(owesLocalStep && arrivalsWait && takesArrivals())) {
      boolean bringsArrivals = protocol.join();
      isJoined = true;
      paused = gate.hasLinksUp() ? Optional.of(stepper.begin(bringsArrivals)) : Optional.empty();
    }
    if (protocol.mayAdvance()) {
      protocol.advance(paused.orElseThrow());
    }
  }

  private boolean hasChanges() {
    return context.changes().filter(changes -> !changes.isEmpty()).isPresent();
  }

  @Override
  public boolean tryTakeOver(Stepper stepper) {
    boolean escapes = gate.hasLinksUp() && stepper.hasEscapingArrival(protocol.escapeTest());
    if (escapes) {
      protocol.escape();
    }
    owesLocalStep = false;
    return escapes;
  }

  @Override
  public boolean takesArrivals() {
    return protocol.mayStep() && !isSilent;
  }

  @Override
  public Optional<String> silentPeer() {
    return isSilent ? Optional.of(upstream) : Optional.empty();
  }

  @Override
  public Optional<ClockReading> readClock(Clock clock, boolean hasArrivals) {
    return protocol.takeClock(() -> GateEnd.super.readClock(clock, hasArrivals));
  }

  @Override
  public void stepped(List<StepBatch> up, List<Message> sends, int unsent) {
    protocol.stepped(up);
    held.add(sends, unsent, !protocol.isFrozen());
    if (protocol.mustVote()) {
      isJoined = false;
      paused = Optional.empty();
      preparing = protocol.vote(hasChanges());
    }
  }

  @Override
  public void endPass() {
    boolean wasRecovering = protocol.isRecovering();
    protocol.acknowledge();
    if (wasRecovering) {
      // A coordinator that has waited too long sends nothing more until it has the answer.
      answerPing();
    }
  }

  @Override
  public PassEnd beforeWrite() {
    OptionalLong number = preparing;
    preparing = OptionalLong.empty();
    if (number.isPresent()) {
      return new PassEnd.Prepare(number.getAsLong());
    }
    return isJoined ? new PassEnd.Hold() : PassEnd.WRITE;
  }

  @Override
  public boolean isUncommitted() {
    return protocol.isFrozen();
  }

  @Override
  public boolean allowsOverlap() {
    return !protocol.expectsJointStep();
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
  public long heldBytes() {
    return held.bytes();
  }

  @Override
  public long queuedBytes() {
    return protocol.queuedBytes();
  }

  @Override
  public Barriers barriers() {
    return covered.isPresent() ? covered.get() : Barriers.NONE;
  }

  @Override
  public boolean isRecovering() {
    return protocol.isRecovering();
  }

  /** Whether the node lacks committed steps, which it must {@link #replay} before any other. */
  public boolean mustReplay() {
    return protocol.missing().isPresent();
  }

  /**
   * Replays the missing steps. The caller must make the changes durable, load the node's rows
   * again, and then call {@link #continueAt}.
   *
   * @param rows the node's durable rows
   */
  public void replay(WalSchema schema, DurableRowSource rows, ChangeBuffer changes)
      throws IOException {
    new BatchReplay(context.placement(), context.node(), schema, changes)
        .apply(protocol.missing().orElseThrow(), rows, context.prepared().orElseThrow());
    context.metrics().replayedBatches.add(protocol.replayed(new StoredGateRows(schema, changes)));
  }

  /** Repeats the received gate messages for the end that has the replayed rows. */
  public void continueAt(GateEnd successor) {
    early.forEach(fact -> successor.arrived(upstream, fact));
  }
}
