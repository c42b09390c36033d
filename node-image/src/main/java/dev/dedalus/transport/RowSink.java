package dev.dedalus.transport;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;

/**
 * Consumes messages in wire format, without decoding them into objects. The messages of a frame are
 * passed in order. If one is malformed, {@link #drop} discards the frame's earlier messages.
 */
public interface RowSink {
  /** Called at the start of a frame. */
  void begin();

  /**
   * Reads a row.
   *
   * @param shard the message's shard, which is one that this process receives
   * @param relation the relation's number
   * @param isNew false for a duplicate, which is only skipped
   * @throws MalformedFrameException if the bytes are not a row of the relation
   */
  void read(int shard, int relation, WireInput in, boolean isNew) throws MalformedFrameException;

  /** Discards all rows of the current frame, which is malformed. */
  void drop();

  /** Called at the end of a well-formed frame. */
  void end();
}
