package dev.dedalus.node.gate;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.Heartbeats;
import dev.dedalus.gate.JointCoordinator;
import dev.dedalus.gate.KeyedUpstream;
import dev.dedalus.placement.Gate;
import dev.dedalus.timer.Clock;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.Optional;

/**
 * Runs a {@link JointCoordinator} in a node. Its passes never overlap a write, so the unwritten
 * changes of a joint step are the only ones.
 */
final class JointCoordinatorEnd implements GateEnd {
  private final GateContext context;
  private final JointCoordinator protocol;
  private final Heartbeats.Sender heartbeats;
  private final List<String> partitions;
  private final HeldMessages held;
  private final boolean forwardsClock;
  private Optional<ClockReading> reading = Optional.empty();
  private boolean hasBegunRecovery;
  private boolean isSilent;
  private long openedNanos;

  JointCoordinatorEnd(GateContext context, Gate gate, UnsentMessages unsent) {
    String stream = gate.stream().name();
    List<String> names = context.across(gate);
    KeyedUpstream.Streams streams =
        (partition, row) -> context.peers().send(names.get(partition), stream, row);
    this.context = context;
    this.partitions = names;
    this.held = new HeldMessages(context.sender(), unsent);
    this.forwardsClock = context.placement().readsClock(context.placement().part(gate.to()));
    this.heartbeats = new Heartbeats.Sender(names.size(), streams, context.clock().nanos());
    this.protocol =
        new JointCoordinator(
            context.placement(),
            gate,
            context.stored().rows(),
            context.stored(),
            streams,
            () -> context.clock().read().elapsedMillis());
  }

  @Override
  public void arrived(String from, Fact fact) {
    int partition = partitions.indexOf(from);
    if (partition < 0) {
      throw GateEnd.unexpectedSender(from, fact);
    }
    if (!heartbeats.tryReceive(fact.row())) {
      protocol.received(partition, fact.row());
    }
  }

  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    if (!hasBegunRecovery) {
      hasBegunRecovery = true;
      protocol.recover();
    }
    long now = context.clock().nanos();
    heartbeats.advance(now);
    isSilent = heartbeats.isSilent(now);
    return Optional.empty();
  }

  @Override
  public boolean takesArrivals() {
    return protocol.mayStep() && !isSilent;
  }

  @Override
  public boolean forwardsClock() {
    return forwardsClock;
  }

  @Override
  public Optional<ClockReading> readClock(Clock clock, boolean hasArrivals) {
    reading = hasArrivals ? Optional.of(clock.read()) : Optional.empty();
    return reading;
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    protocol.stepped(batches, reading.filter(_ -> forwardsClock));
    if (protocol.isOpen()) {
      openedNanos = context.clock().nanos();
      held.waitFor(0, 0);
    }
    held.send(sends, unsent);
  }

  @Override
  public PassEnd beforeWrite() {
    if (protocol.mayCommit()) {
      protocol.commit();
      held.settle(0);
      context.metrics().jointSteps.increment();
      context.metrics().jointNanos.add(context.clock().nanos() - openedNanos);
    }
    return protocol.isOpen() ? new PassEnd.Hold() : PassEnd.WRITE;
  }

  @Override
  public boolean isUncommitted() {
    return protocol.isOpen();
  }

  @Override
  public boolean allowsOverlap() {
    return false;
  }

  @Override
  public long nanosLeft(long now) {
    return heartbeats.nanosLeft(now);
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return false;
  }

  @Override
  public boolean answersWhileBlocked() {
    return hasBegunRecovery;
  }

  @Override
  public int outstanding() {
    return protocol.outstanding();
  }

  @Override
  public long heldBytes() {
    return held.bytes();
  }
}
