package dev.dedalus.node;

import dev.dedalus.evaluate.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Outgoing messages that wait for gate batches to be acknowledged: each waits for the last batch
 * that had been sent or received when its step ran. Batches are acknowledged in order, so the
 * messages leave in order.
 */
final class HeldMessages {
  private final MessageSender sender;
  private final IntConsumer machine;
  private final Deque<Batch> batches = new ArrayDeque<>();
  private int messages;

  /** The messages that wait for one batch, and the count of those held in the rule executor. */
  private static final class Batch {
    private final long number;
    private final List<Message> messages = new ArrayList<>();
    private int unsent;

    private Batch(long number) {
      this.number = number;
    }
  }

  /**
   * Creates an empty queue.
   *
   * @param machine sends the given number of the oldest messages held in the rule executor
   */
  HeldMessages(MessageSender sender, IntConsumer machine) {
    this.sender = sender;
    this.machine = machine;
  }

  /** Makes all later messages also wait for this batch. */
  void waitFor(long number) {
    batches.add(new Batch(number));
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
    messages -= oldest.messages.size() + oldest.unsent;
    letGo(oldest.messages, oldest.unsent);
  }

  private void letGo(List<Message> sends, int unsent) {
    sends.forEach(sender::send);
    machine.accept(unsent);
  }

  /** Returns whether no batch is outstanding. */
  boolean isEmpty() {
    return batches.isEmpty();
  }

  /** Returns the number of outstanding batches. */
  int batches() {
    return batches.size();
  }

  /** Returns the number of held messages. */
  int messages() {
    return messages;
  }
}
