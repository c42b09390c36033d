package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.Message;
import dev.dedalus.value.Value.NodeValue;
import org.jspecify.annotations.Nullable;

/** One copy of a message that waits for a simulated node. Copies are compared by identity. */
public final class InFlight {
  private final Message message;
  private final @Nullable NodeValue sender;

  InFlight(Message message, @Nullable NodeValue sender) {
    this.message = message;
    this.sender = sender;
  }

  /** Returns the message. */
  public Message message() {
    return message;
  }

  /** Returns the logical node that sent the message, or null if a client did. */
  public @Nullable NodeValue sender() {
    return sender;
  }
}
