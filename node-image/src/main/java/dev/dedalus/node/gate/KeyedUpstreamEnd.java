package dev.dedalus.node.gate;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.KeyedUpstream;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.Optional;

/** Runs a {@link KeyedUpstream} in a node. The node's own messages do not wait. */
final class KeyedUpstreamEnd implements GateEnd {
  private final KeyedUpstream protocol;
  private final List<String> partitions;
  private final MessageSender sender;
  private boolean hasResent;

  KeyedUpstreamEnd(GateContext context, Gate gate) {
    String stream = gate.stream().name();
    List<String> names = context.across(gate);
    this.partitions = names;
    this.sender = context.sender();
    this.protocol =
        new KeyedUpstream(
            context.placement(),
            gate,
            context.stored().rows(),
            context.stored(),
            (partition, row) -> context.peers().send(names.get(partition), stream, row),
            context.bytesMax());
  }

  /** Answers a barrier at once, so that its marker need not wait for the fsync of the next step. */
  @Override
  public void arrived(String from, Fact fact) {
    int partition = partitions.indexOf(from);
    if (partition < 0) {
      throw GateEnd.unexpectedSender(from, fact);
    }
    protocol.received(partition, fact.row());
  }

  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    if (!hasResent) {
      hasResent = true;
      protocol.resend();
    }
    return Optional.empty();
  }

  @Override
  public boolean takesArrivals() {
    return protocol.mayStep();
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    protocol.stepped(batches);
    sends.forEach(sender::send);
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return false;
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
    return protocol.unacknowledgedBytes();
  }
}
