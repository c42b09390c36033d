package dev.dedalus.node.gate;

/** The outgoing messages that a rule executor holds until the gate releases them. */
public interface UnsentMessages {
  /** Sends up to {@code most} of the oldest messages. */
  default void send(int most) {}

  /** Returns the size of the messages. */
  default long unsentBytes() {
    return 0;
  }
}
