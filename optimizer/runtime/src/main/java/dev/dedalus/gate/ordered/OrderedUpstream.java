package dev.dedalus.gate.ordered;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.SealedMessages;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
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
public class OrderedUpstream extends OrderedEnd {
  /** The limit on unacknowledged batches. At the limit, the node processes no arrivals. */
  public static final int BATCHES_MAX = 64;

  /** The limit on held messages. At the limit, the node processes no arrivals. */
  public static final int MESSAGES_MAX = 65_536;

  private final List<String> behind;
  private final long bytesMax;
  private final SortedMap<String, Long> takenBy = new TreeMap<>();
  private final Deque<Acknowledgement> came = new ArrayDeque<>();
  private final Map<String, String> sealedChannels = new HashMap<>();
  private final SortedMap<Long, SealedMessages> sealed = new TreeMap<>();
  private long number;
  private long settled;

  private record Acknowledgement(String from, long number) {}

  /**
   * Creates the end for a new incarnation.
   *
   * @param behind the names of the downstream nodes
   * @param bytesMax the limit on {@link #heldBytes}, at which the node processes no arrivals
   */
  public OrderedUpstream(
      Gate gate, List<String> behind, GateHost host, StoredMessages stored, long bytesMax) {
    super(gate, host, stored);
    this.behind = List.copyOf(behind);
    this.bytesMax = bytesMax;
    gate.sealed().forEach(channel -> sealedChannels.put(gate.sealed(channel), channel));
    behind.forEach(name -> takenBy.put(name, 0L));
  }

  @Override
  public void arrived(String from, Fact fact) {
    long batch = GateRows.integer(fact, 0);
    String channel = sealedChannels.get(fact.relation());
    if (channel == null) {
      came.add(new Acknowledgement(from, batch));
    } else {
      Message piece = GateRows.sealed(channel, fact.row());
      sealed.computeIfAbsent(batch, _ -> new SealedMessages()).add(piece);
    }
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
          "gate: %s acknowledged batch %s, but the next is %s"
              .formatted(taken.from(), taken.number(), next));
    }
    takenBy.put(taken.from(), next + 1);
    if (takenBy.values().stream().allMatch(each -> each > settled)) {
      if (behind.size() > 1) {
        sendToAll(gate.released().name(), Row.of(Value.of(settled)));
      }
      SealedMessages all = sealed.remove(settled);
      if (all != null) {
        all.united().forEach(host::send);
      }
      settle(settled++);
    }
  }

  /** Returns whether the window has room for a step with arrivals. */
  public boolean takesArrivals() {
    return outstanding() < BATCHES_MAX && heldMessages() < MESSAGES_MAX && heldBytes() < bytesMax;
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    for (StepBatch batch : batches) {
      for (StepBatch.Entry entry : batch.entries()) {
        sendToAll(entry.relation(), GateRows.encode(number, entry));
      }
      sendToAll(gate.end().name(), Row.of(Value.of(number), Value.of(batch.entries().size())));
      if (acknowledged) {
        waitFor(number, BatchAssembler.bytes(batch, host));
      }
      number++;
    }
    sendOrHold(sends, unsent);
  }

  private void sendToAll(String relation, Row row) {
    behind.forEach(name -> host.toPeer(name, relation, row));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(super.toString()).append(number).append(takenBy);
    sealed.forEach((batch, messages) -> text.append(batch).append(messages.united()));
    return text.toString();
  }
}
