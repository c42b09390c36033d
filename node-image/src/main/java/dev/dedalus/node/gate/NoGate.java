package dev.dedalus.node.gate;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.Optional;

/** The pass-through for a node without a gate, which never delays arrivals or messages. */
public final class NoGate implements GateEnd {
  private final MessageSender sender;

  /** Creates the pass-through. */
  public NoGate(MessageSender sender) {
    this.sender = sender;
  }

  @Override
  public void arrived(String from, Fact fact) {
    throw GateEnd.unexpectedSender(from, fact);
  }

  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    return Optional.empty();
  }

  @Override
  public boolean takesArrivals() {
    return true;
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    sends.forEach(sender::send);
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return false;
  }

  @Override
  public int outstanding() {
    return 0;
  }
}
