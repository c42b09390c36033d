package dev.dedalus.node.gate;

import dev.dedalus.evaluate.Message;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.node.flow.ValueBytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Outgoing messages that wait for gate batches to be acknowledged: each waits for the last batch
 * that had been sent or received when its step ran. Batches are acknowledged in order, so the
 * messages leave in order.
 */
final class HeldMessages {
  private final MessageSender sender;
  private final UnsentMessages executor;
  private final Deque<Batch> batches = new ArrayDeque<>();
  private int messages;
  private long bytes;

  /** The messages that wait for one batch, and the count of those held in the rule executor. */
  private static final class Batch {
    private final long number;
    private final List<Message> messages = new ArrayList<>();
    private int unsent;
    private long bytes;

    private Batch(long number) {
      this.number = number;
    }
  }

  HeldMessages(MessageSender sender, UnsentMessages executor) {
    this.sender = sender;
    this.executor = executor;
  }

  /**
   * Makes all later messages also wait for this batch.
   *
   * @param size the bytes of the batch that count until it is settled
   */
  void waitFor(long number, long size) {
    batches.add(new Batch(number));
    count(batches.getLast(), size);
  }

  private void count(Batch batch, long size) {
    batch.bytes += size;
    bytes += size;
  }

  /**
   * Sends messages in order, once the latest batch has been acknowledged.
   *
   * @param unsent the number of further messages held in the rule executor
   */
  void send(List<Message> sends, int unsent) {
    Batch last = batches.peekLast();
    if (last == null) {
      letGo(sends, unsent);
    } else {
      last.messages.addAll(sends);
      last.unsent += unsent;
      sends.forEach(message -> count(last, ValueBytes.of(message.row())));
      messages += sends.size() + unsent;
    }
  }

  /**
   * Sends the messages that waited for a batch.
   *
   * @throws IllegalStateException if the batch is not the oldest outstanding one
   */
  void settle(long number) {
    Batch oldest = batches.peek();
    if (oldest == null || oldest.number != number) {
      String next = oldest == null ? "none" : "batch " + oldest.number;
      throw new IllegalStateException(
          "gate: batch " + number + " was settled, but the oldest outstanding is " + next);
    }
    batches.remove();
    bytes -= oldest.bytes;
    messages -= oldest.messages.size() + oldest.unsent;
    letGo(oldest.messages, oldest.unsent);
  }

  private void letGo(List<Message> sends, int unsent) {
    sends.forEach(sender::send);
    executor.send(unsent);
  }

  /** Returns whether no batch is outstanding. */
  boolean isEmpty() {
    return batches.isEmpty();
  }

  /** Returns the number of outstanding batches. */
  int batches() {
    return batches.size();
  }

  /** Returns the size of the outstanding batches and the held messages. */
  long bytes() {
    return bytes + executor.unsentBytes();
  }

  /** Returns the number of held messages. */
  int messages() {
    return messages;
  }
}
