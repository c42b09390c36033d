package dev.dedalus.node.flow;

import dev.dedalus.gate.ordered.GateHost;
import dev.dedalus.value.Row;

/** Sends the outbound messages of a step. */
public interface MessageSender extends GateHost {
  @Override
  default long bytes(Row row) {
    return ValueBytes.of(row);
  }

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
