package dev.dedalus.router.request;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.transport.RowBytes;

/** The router's outbound links to the nodes. */
public interface NodeLinks {
  /** The link that carries one relation's messages to one node. */
  interface Link {
    /** Stages a message. The messages of one event loop pass are sent in one write. */
    void send(RowBytes row);

    /**
     * Returns whether the node is reachable; false while messages for it cannot be sent, or its
     * disk is full.
     */
    boolean isOpen();
  }

  /**
   * Returns the monotonic start time of the current event loop pass. All requests of a pass share
   * this one reading of the clock.
   */
  long passNanos();

  /** Sets the action that runs when a node has become unreachable. */
  default void onBreak(Runnable action) {}

  /** Returns the link for a relation's messages to a node's shard with the given index. */
  Link to(PhysicalNode node, String relation, int shard);
}
