package dev.dedalus.node.flow;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;

/** Sends the outbound messages of a step. */
public interface MessageSender {
  /** Stages a message. */
  void send(Message message);

  /**
   * Stages a batch for the downstream nodes of the gate.
   *
   * @param number the batch's number in this incarnation, from 0
   */
  void handOver(long number, StepBatch batch);

  /**
   * Stages the acknowledgement of a batch.
   *
   * @param before the name of the upstream node
   */
  void acknowledge(String before, long number);

  /**
   * Stages a message that an upstream node combines with those of the other downstream nodes.
   *
   * @param before the name of the upstream node
   * @param number the number of the batch whose step produced the message
   * @param message a message on a sealed channel
   */
  void seal(String before, long number, Message message);

  /** Stages the notice that all downstream nodes have processed a batch. */
  void release(long number);

  /** Applies or lifts backpressure on peers, for when many arrivals cannot be processed yet. */
  void holdArrivals(boolean held);

  /** Guarantees that no staged message is sent before the next {@link #flush}. */
  default void withhold() {}

  /** Marks the messages that have been staged so far, while they are withheld. */
  default void mark() {}

  /** Like {@link #flush}, but continues to withhold the messages after the {@link #mark}. */
  default void flushMarked() {}

  /** Marks all received messages as processed, and sends the staged messages. */
  void flush();

  /** Returns whether flow control currently forbids processing arrivals. */
  boolean isBlocked();
}
