package dev.dedalus.gate.ordered;

/** The outgoing messages that a host stores in its own format, and reports only by count. */
public interface StoredMessages {
  /** Sends up to {@code most} of the oldest messages. */
  default void send(int most) {}

  /** Returns the size of the messages. */
  default long unsentBytes() {
    return 0;
  }
}
