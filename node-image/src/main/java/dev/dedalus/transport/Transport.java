package dev.dedalus.transport;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import org.jspecify.annotations.Nullable;

/**
 * The transport for a node's messages, implemented by {@link PeerNetwork}, whose thread makes all
 * calls.
 */
public interface Transport {
  /**
   * Stages a message for the next {@link #flush}. A peer with too many unacknowledged bytes is
   * treated as failed: the messages in its channel are dropped and counted as lost.
   *
   * @param to the receiver's physical name
   * @param tag the relation and the shard; see {@link WireRelations#tag}
   * @param client the session for a reply, and null for any other message
   */
  void send(String to, int tag, @Nullable ClientValue client, Row row);

  /** The number that identifies a peer in {@link #send(int, int, RowBytes)}. */
  int number(String peer);

  /**
   * Stages a copy of an encoded message, like {@link #send(String, int, ClientValue, Row)}.
   *
   * @param to the receiver's number
   */
  void send(int to, int tag, RowBytes row);

  /** A message that refers to its values, and is encoded when its channel has room. */
  interface DeferredMessage {
    /** Returns its heap space, without the values that {@link Transport#retained} reports. */
    long heapBytes();

    /** Stages the message. */
    void sendTo(Transport network, int to, int tag);

    /** Releases its values, after it was sent or dropped. */
    default void release() {}
  }

  /** Whether a message whose values have this size must go to {@link #defer}. */
  default boolean mustDefer(int to, int tag, long valueBytes) {
    return false;
  }

  /** Takes over a message, and stages it when its channel has room. */
  default void defer(int to, int tag, DeferredMessage message) {
    message.sendTo(this, to, tag);
    message.release();
  }

  /** Records a change in the size of the values that only deferred messages still refer to. */
  default void retained(long bytes) {}

  /** Marks all messages received so far as consumed, so that they may be acknowledged. */
  void taken();

  /** Prevents any staged message from being written before the next {@link #flush}. */
  default void withhold() {}

  /** Marks the messages that have been staged so far, while they are withheld. */
  default void mark() {}

  /** May write the messages before the {@link #mark}. All later messages stay withheld. */
  default void flushMarked() {}

  /**
   * Tells the connected nodes, from within a step, that this node is alive. It writes no staged
   * message.
   */
  default void reportWorking() {}

  /** Writes the staged messages, in one write per peer. */
  void flush();

  /** Whether the node must neither process arrivals nor send, until {@link Receiver#resumed}. */
  boolean isBlocked();

  /** Sets whether so many arrivals are queued that the node should read only from its siblings. */
  void hold(boolean tooMany);
}
