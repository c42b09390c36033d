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

  /** Marks all messages received so far as consumed, so that they may be acknowledged. */
  void taken();

  /** Prevents any staged message from being written before the next {@link #flush}. */
  default void withhold() {}

  /** Marks the messages that have been staged so far, while they are withheld. */
  default void mark() {}

  /** May write the messages before the {@link #mark}. All later messages stay withheld. */
  default void flushMarked() {}

  /** Writes the staged messages, in one write per peer. */
  void flush();

  /** Whether the node must neither process arrivals nor send, until {@link Receiver#resumed}. */
  boolean isBlocked();

  /** Sets whether so many arrivals are queued that the node should read only from its siblings. */
  void hold(boolean tooMany);
}
