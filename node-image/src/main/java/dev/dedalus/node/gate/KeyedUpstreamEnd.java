package dev.dedalus.node.gate;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.Heartbeats;
import dev.dedalus.gate.KeyedUpstream;
import dev.dedalus.placement.Gate;
import dev.dedalus.timer.Clock;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.Optional;

/**
 * Runs a {@link KeyedUpstream} in a node. At a joint gate, its passes never overlap a write, so the
 * unwritten changes of a joint step are the only ones.
 */
final class KeyedUpstreamEnd implements GateEnd {
  private final GateContext context;
  private final Gate gate;
  private final KeyedUpstream protocol;
  private final Optional<Heartbeats.Sender> heartbeats;
  private final List<String> partitions;
  private final UncommittedMessages held;
  private Optional<PausedStep> paused = Optional.empty();
  private Optional<String> silentPeer = Optional.empty();
  private boolean hasResent;
  private long begunNanos;

  KeyedUpstreamEnd(GateContext context, Gate gate, UnsentMessages unsent) {
    String stream = gate.stream().name();
    List<String> names = context.across(gate);
    KeyedUpstream.Streams streams =
        (partition, row) -> context.sender().toPeer(names.get(partition), stream, row);
    this.context = context;
    this.gate = gate;
    this.partitions = names;
    this.held = new UncommittedMessages(context.sender(), unsent);
    this.heartbeats =
        Optional.of(gate)
            .filter(Gate::isJoint)
            .map(_ -> new Heartbeats.Sender(names.size(), streams, context.clock().nanos()));
    this.protocol =
        new KeyedUpstream(
            context.placement(),
            gate,
            context.stored().rows(),
            context.stored(),
            streams,
            context.bytesMax(),
            () -> context.clock().read().elapsedMillis());
  }

  /** Answers a barrier at once, so that its marker need not wait for the fsync of the next step. */
  @Override
  public void arrived(String from, Fact fact) {
    int partition = partitions.indexOf(from);
    if (partition < 0) {
      throw GateEnd.unexpectedSender(from, fact);
    }
    if (heartbeats.isEmpty() || !heartbeats.get().tryReceive(partition, fact.row())) {
      protocol.received(partition, fact.row());
    }
  }

  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    if (!hasResent) {
      hasResent = true;
      protocol.resend();
    }
    heartbeats.ifPresent(pings -> {
      long now = context.clock().nanos();
      pings.advance(now);
      silentPeer = pings.silent(now).stream().mapToObj(partitions::get).findFirst();
    });
    return Optional.empty();
  }

  @Override
  public void continueJointStep(Stepper stepper, boolean arrivalsWait) {
    if (paused.isPresent() && protocol.tryAdvance(paused.get())) {
      paused = Optional.empty();
      stepper.complete();
    }
  }

  @Override
  public boolean tryTakeOver(Stepper stepper) {
    begunNanos = gate.isJoint() ? context.clock().nanos() : 0;
    if (gate.hasLinksUp()) {
      paused = Optional.of(stepper.begin(true));
      continueJointStep(stepper, false);
    }
    return gate.hasLinksUp();
  }

  @Override
  public boolean wantsStep() {
    return protocol.isWanted();
  }

  @Override
  public boolean takesArrivals() {
    return protocol.mayStep() && silentPeer.isEmpty();
  }

  @Override
  public Optional<String> silentPeer() {
    return silentPeer;
  }

  @Override
  public boolean forwardsClock() {
    return protocol.forwardsClock();
  }

  @Override
  public Optional<ClockReading> readClock(Clock clock, boolean hasArrivals) {
    Optional<ClockReading> reading =
        GateEnd.super.readClock(clock, hasArrivals || protocol.isWanted());
    protocol.setClock(reading);
    return reading;
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    protocol.stepped(batches);
    held.add(sends, unsent, !protocol.isOpen());
  }

  @Override
  public PassEnd beforeWrite() {
    if (protocol.mayCommit()) {
      protocol.commit();
      held.commit();
      context.metrics().jointSteps.increment();
      context.metrics().jointNanos.add(context.clock().nanos() - begunNanos);
    }
    return protocol.isOpen() ? new PassEnd.Hold() : PassEnd.WRITE;
  }

  @Override
  public boolean isUncommitted() {
    return protocol.isOpen();
  }

  @Override
  public boolean allowsOverlap() {
    return !gate.isJoint();
  }

  @Override
  public long nanosLeft(long now) {
    return heartbeats.isPresent() ? heartbeats.get().nanosLeft(now) : Long.MAX_VALUE;
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return protocol.mayAdvance();
  }

  @Override
  public boolean answersWhileBlocked() {
    return hasResent;
  }

  @Override
  public boolean tryDrain() {
    return protocol.tryDrain();
  }

  @Override
  public int outstanding() {
    return protocol.unacknowledgedBatches();
  }

  @Override
  public long heldBytes() {
    return protocol.unacknowledgedBytes() + held.bytes();
  }
}
