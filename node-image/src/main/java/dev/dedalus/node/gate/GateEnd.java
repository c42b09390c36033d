package dev.dedalus.node.gate;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.timer.Clock;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.Optional;

/**
 * The stage between a node's steps and its messages during one incarnation: one end of a {@link
 * Gate}, or a pass-through. Used by one thread.
 */
public sealed interface GateEnd
    permits NoGate, UpstreamGateEnd, DownstreamGateEnd, KeyedUpstreamEnd, KeyedDownstreamEnd {
  /** Creates the gate end that the plan gives a node. */
  static GateEnd of(GateContext context, UnsentMessages unsent) {
    String part = context.node().part();
    Gate gate = context.placement().gateAt(part).orElse(null);
    if (gate == null) {
      return new NoGate(context.sender());
    }
    boolean isUpstream = gate.from().equals(part);
    if (gate.isKeyed()) {
      return isUpstream
          ? new KeyedUpstreamEnd(context, gate, unsent)
          : new KeyedDownstreamEnd(context, gate, unsent);
    }
    List<String> others = context.across(gate);
    int partitions = context.placement().part(part).partitions();
    return isUpstream
        ? new UpstreamGateEnd(gate, others, context.sender(), unsent, context.bytesMax())
        : new DownstreamGateEnd(
            gate, others, partitions, context.sender(), unsent, context.bytesMax());
  }

  /** Reports a message from a node that is not at the other end. */
  static IllegalStateException unexpectedSender(String from, Fact fact) {
    return new IllegalStateException(
        "gate: received " + fact.relation() + " from the unexpected sender " + from);
  }

  /**
   * Queues a message from the other end of the gate until {@link #take} is called.
   *
   * @param from the name of the sending node
   */
  void arrived(String from, Fact fact);

  /**
   * Processes the queued gate messages, and sends the held messages that they release.
   *
   * @param arrivalsWait whether arrivals are waiting for a step
   * @return the batch for the next step, which must have no other input
   * @throws IllegalStateException if a message is missing or duplicated; the node must stop
   */
  Optional<StepBatch> take(boolean arrivalsWait);

  /** Continues a joint step with links up, after {@link #take} has returned no more batches. */
  default void continueJointStep(Stepper stepper, boolean arrivalsWait) {}

  /** Returns whether the next step must run even without arrivals. */
  default boolean wantsStep() {
    return false;
  }

  /**
   * Returns whether this end has taken over the step with the waiting arrivals, or postponed it.
   */
  default boolean tryTakeOver(Stepper stepper) {
    return false;
  }

  /** Returns the process of the group whose silence keeps this node from stepping. */
  default Optional<String> silentPeer() {
    return Optional.empty();
  }

  /** Returns whether a step may take arrivals. Only {@link #take} changes false to true. */
  boolean takesArrivals();

  /**
   * Accepts the output of a step.
   *
   * @param batches the batches to send through the gate
   * @param sends the outgoing messages
   * @param unsent the number of further messages held in the rule executor
   */
  void stepped(List<StepBatch> batches, List<Message> sends, int unsent);

  /**
   * Returns whether another batch can be taken immediately.
   *
   * @param arrivalsWait whether arrivals are waiting for a step
   */
  boolean hasMore(boolean arrivalsWait);

  /** Returns the number of batches that await acknowledgement or release. */
  int outstanding();

  /** Returns the size of those batches, and of the messages that wait for them. */
  default long heldBytes() {
    return 0;
  }

  /** Returns the size of the received batches that wait for their steps. */
  default long queuedBytes() {
    return 0;
  }

  /**
   * Returns a further batch for the same pass, with which it shares an fsync.
   *
   * @param hasTime whether the pass may continue although it could end
   */
  default Optional<StepBatch> takeMore(boolean hasTime) {
    return Optional.empty();
  }

  /** Returns whether the other end needs the clock of this node's steps. */
  default boolean forwardsClock() {
    return false;
  }

  /** Returns the clock for the step that follows, if it has one. */
  default Optional<ClockReading> readClock(Clock clock, boolean hasArrivals) {
    return hasArrivals ? Optional.of(clock.read()) : Optional.empty();
  }

  /** Returns whether the node's rows have the changes of a joint step that may never commit. */
  default boolean isUncommitted() {
    return false;
  }

  /** Returns whether a pass may run during an fsync. */
  default boolean allowsOverlap() {
    return true;
  }

  /** Decides how a pass ends, also one that flow control has kept from running steps. */
  default PassEnd beforeWrite() {
    return PassEnd.WRITE;
  }

  /** Returns the nanoseconds until this end needs a pass, or {@link Long#MAX_VALUE} for never. */
  default long nanosLeft(long now) {
    return Long.MAX_VALUE;
  }

  /** Returns the further conditions on the arrivals that a step takes. */
  default Barriers barriers() {
    return Barriers.NONE;
  }

  /** Stages what concerns all steps of a pass, before their changes are written. */
  default void endPass() {}

  /** Returns whether this end stages messages even while flow control forbids steps. */
  default boolean answersWhileBlocked() {
    return false;
  }

  /** Returns whether the node may have to load its rows again before its first step. */
  default boolean isRecovering() {
    return false;
  }

  /** Empties an upstream end's outbox if all its batches are acknowledged, and says whether so. */
  default boolean tryDrain() {
    return outstanding() == 0;
  }
}
