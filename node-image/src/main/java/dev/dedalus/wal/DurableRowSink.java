package dev.dedalus.wal;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;

/** Receives the durable rows of a node. */
@FunctionalInterface
public interface DurableRowSink {
  /**
   * Receives an insertion, or the deletion of an earlier row if {@code comes} is false.
   *
   * @param relation the relation's number in the WAL
   * @throws MalformedFrameException if the bytes are not a row of the relation
   */
  void row(int relation, boolean comes, WireInput row) throws MalformedFrameException;

  /**
   * Says that no more rows follow for now, so that the sink can do the work that it has put off.
   */
  default void endBatch() {}
}
