package dev.dedalus.gate.ordered;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * One end of an ordered or acknowledged gate. It holds the messages of each step until the last
 * outstanding batch up to that step is settled, by acknowledgements or by a release.
 */
public abstract class OrderedEnd {
  final Gate gate;
  final GateHost host;
  final boolean acknowledged;
  private final StoredMessages stored;
  private final Deque<Outstanding> outstanding = new ArrayDeque<>();
  private int heldMessages;
  private long heldBytes;

  /** A batch, the messages that wait for it, and the count of those that the host stores. */
  private static final class Outstanding {
    final long number;
    final List<Message> messages = new ArrayList<>();
    int unsent;
    long bytes;

    Outstanding(long number, long bytes) {
      this.number = number;
      this.bytes = bytes;
    }
  }

  OrderedEnd(Gate gate, GateHost host, StoredMessages stored) {
    this.gate = gate;
    this.host = host;
    this.acknowledged = gate.delivery() == Gate.Delivery.ACKNOWLEDGED;
    this.stored = stored;
  }

  /** Queues a message from the named node at the other end until {@link #take} is called. */
  public abstract void arrived(String from, Fact fact);

  /** Sends the messages that the queued ones release, and returns the batch for the next step. */
  public abstract Optional<StepBatch> take(boolean arrivalsWait);

  /** Accepts the output of a step, with the number of further messages that the host stores. */
  public abstract void stepped(List<StepBatch> batches, List<Message> sends, int unsent);

  /** Makes all later messages also wait for a batch, whose size counts until it is settled. */
  final void waitFor(long number, long bytes) {
    outstanding.add(new Outstanding(number, bytes));
    heldBytes += bytes;
  }

  final void sendOrHold(List<Message> sends, int unsent) {
    Outstanding last = outstanding.peekLast();
    if (last == null) {
      sends.forEach(host::send);
      stored.send(unsent);
      return;
    }
    last.messages.addAll(sends);
    last.unsent += unsent;
    heldMessages += sends.size() + unsent;
    for (Message message : sends) {
      long bytes = host.bytes(message.row());
      last.bytes += bytes;
      heldBytes += bytes;
    }
  }

  /** Sends the messages that waited for a batch, which must be the oldest outstanding one. */
  final void settle(long number) {
    Outstanding oldest = outstanding.poll();
    if (oldest == null || oldest.number != number) {
      String next = oldest == null ? "none" : "batch " + oldest.number;
      throw new IllegalStateException(
          "gate: batch " + number + " was settled, but the oldest outstanding is " + next);
    }
    heldBytes -= oldest.bytes;
    heldMessages -= oldest.messages.size() + oldest.unsent;
    oldest.messages.forEach(host::send);
    stored.send(oldest.unsent);
  }

  final int heldMessages() {
    return heldMessages;
  }

  /** Returns the number of batches that await acknowledgement or release. */
  public final int outstanding() {
    return outstanding.size();
  }

  /** Returns the size of those batches, and of the messages that wait for them. */
  public final long heldBytes() {
    return heldBytes + stored.unsentBytes();
  }

  /** Returns the held messages, without those that the host stores. */
  public final List<Message> held() {
    return outstanding.stream().flatMap(batch -> batch.messages.stream()).toList();
  }

  /** Describes the state for an exhaustive search, apart from the queued messages. */
  @Override
  public String toString() {
    return outstanding.stream().map(batch -> batch.number + "=" + batch.messages).toList() + " ";
  }
}
