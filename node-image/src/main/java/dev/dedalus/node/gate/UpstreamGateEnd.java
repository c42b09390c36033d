package dev.dedalus.node.gate;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.SealedMessages;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The upstream end of a gate, which numbers the batches that the node's steps produce. If the gate
 * is acknowledged, the messages of a step are held until every downstream node has processed that
 * step's batch and all earlier batches; without such a batch they are sent immediately. What the
 * downstream nodes sent on sealed channels is sent first, each as one message. If there are several
 * downstream nodes, this end then releases them, because they also wait for the batch.
 */
public final class UpstreamGateEnd implements GateEnd {
  /** The limit on unacknowledged batches. At the limit, the node processes no arrivals. */
  public static final int BATCHES_MAX = 64;

  /** The limit on held messages. At the limit, the node processes no arrivals. */
  public static final int MESSAGES_MAX = 65_536;

  private final boolean acknowledged;
  private final MessageSender sender;
  private final HeldMessages held;
  private final long bytesMax;
  private final SortedMap<String, Long> takenBy = new TreeMap<>();
  private final Deque<Acknowledgement> came = new ArrayDeque<>();
  private final Map<String, String> sealed = new HashMap<>();
  private final Map<Long, SealedMessages> unsent = new HashMap<>();
  private long number;
  private long settled;

  private record Acknowledgement(String from, long number) {}

  /**
   * Creates the gate end for a new incarnation.
   *
   * @param behind the names of the downstream nodes
   * @param bytesMax the limit on {@link #heldBytes}, at which the node processes no arrivals
   */
  public UpstreamGateEnd(
      Gate gate,
      List<String> behind,
      MessageSender sender,
      UnsentMessages executor,
      long bytesMax) {
    this.bytesMax = bytesMax;
    this.acknowledged = gate.delivery() == Gate.Delivery.ACKNOWLEDGED;
    this.sender = sender;
    this.held = new HeldMessages(sender, executor);
    gate.sealed().forEach(channel -> sealed.put(gate.sealed(channel), channel));
    behind.forEach(name -> takenBy.put(name, 0L));
  }

  @Override
  public void arrived(String from, Fact fact) {
    String channel = sealed.get(fact.relation());
    if (channel != null) {
      Row row = fact.row();
      unsent
          .computeIfAbsent(GateRows.integer(fact, 0), none -> new SealedMessages())
          .add(new Message(channel, row.get(1), row.slice(2, row.arity())));
      return;
    }
    came.add(new Acknowledgement(from, GateRows.integer(fact, 0)));
  }

  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    while (!came.isEmpty()) {
      acknowledge(came.remove());
    }
    return Optional.empty();
  }

  private void acknowledge(Acknowledgement taken) {
    long next = takenBy.getOrDefault(taken.from(), -1L);
    if (taken.number() != next || next == number) {
      throw new IllegalStateException(
          "gate: "
              + taken.from()
              + " acknowledged batch "
              + taken.number()
              + ", but the next is "
              + next);
    }
    takenBy.put(taken.from(), next + 1);
    if (takenBy.values().stream().allMatch(each -> each > settled)) {
      if (takenBy.size() > 1) {
        sender.release(settled);
      }
      SealedMessages all = unsent.remove(settled);
      if (all != null) {
        all.united().forEach(sender::send);
      }
      held.settle(settled++);
    }
  }

  @Override
  public boolean takesArrivals() {
    return held.batches() < BATCHES_MAX
        && held.messages() < MESSAGES_MAX
        && held.bytes() < bytesMax;
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    for (StepBatch batch : batches) {
      sender.handOver(number, batch);
      if (acknowledged) {
        held.waitFor(number, GateBatchAssembler.bytes(batch));
      }
      number++;
    }
    held.send(sends, unsent);
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return false;
  }

  @Override
  public long heldBytes() {
    return held.bytes();
  }

  @Override
  public int outstanding() {
    return held.batches();
  }
}
