package dev.dedalus.cost;

/**
 * What a physical node does for a request, on average over all requests of a protocol.
 *
 * @param received messages, requests and timers that arrive
 * @param sent messages, replies included; each destination counts
 * @param gated those of both that go through a gate
 * @param bytes of the messages received and sent
 * @param rows that rules derive
 * @param ticks that a request takes for itself, however many share its step
 * @param logged rows that the node's log has
 * @param batches reads and writes of sockets for a request that is alone; those that are under way
 *     together share them
 * @param forces of the log to disk for a request that is alone; they are shared likewise
 */
public record NodeWork(
    double received,
    double sent,
    double gated,
    double bytes,
    RowKindVector rows,
    double ticks,
    double logged,
    double batches,
    double forces) {
  /** Nothing. */
  public static final NodeWork NONE = of(0, 0, 0);

  /** Messages alone, each of which is a batch if it is alone. */
  public static NodeWork of(double received, double sent, double bytes) {
    return new NodeWork(received, sent, 0, bytes, RowKindVector.NONE, 0, 0, received + sent, 0);
  }

  /** The same, where so many of the messages go through a gate. */
  public NodeWork gating(double messages) {
    return new NodeWork(received, sent, messages, bytes, rows, ticks, logged, batches, forces);
  }

  /** The same with what rules do. */
  public NodeWork deriving(RowKindVector derived, double ownTicks, double loggedRows) {
    return new NodeWork(
        received,
        sent,
        gated,
        bytes,
        derived,
        ownTicks,
        loggedRows,
        batches,
        Math.min(1, loggedRows));
  }

  /** The same in another number of batches. */
  public NodeWork in(double others) {
    return new NodeWork(received, sent, gated, bytes, rows, ticks, logged, others, forces);
  }

  /**
   * Returns a share of this work. A node with fewer requests has as many batches, which are
   * smaller.
   */
  public NodeWork times(double share) {
    return new NodeWork(
        received * share,
        sent * share,
        gated * share,
        bytes * share,
        rows.times(share),
        ticks * share,
        logged * share,
        batches,
        forces * share);
  }

  /** Returns this work without some of its messages, rows and ticks. No count falls below zero. */
  NodeWork minus(NodeWork other) {
    return new NodeWork(
        Math.max(0, received - other.received),
        Math.max(0, sent - other.sent),
        Math.max(0, gated - other.gated),
        Math.max(0, bytes - other.bytes),
        rows.minus(other.rows),
        Math.max(0, ticks - other.ticks),
        Math.max(0, logged - other.logged),
        batches,
        forces);
  }
}
