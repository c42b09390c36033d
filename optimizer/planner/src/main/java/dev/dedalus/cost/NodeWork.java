package dev.dedalus.cost;

/**
 * The mean work of a physical node for each request of a protocol.
 *
 * @param received messages, requests and timers that arrive
 * @param sent messages and replies, once for each destination
 * @param gated the received and sent messages that pass a gate
 * @param bytes the size of the received and sent messages
 * @param rows the derived rows
 * @param ticks the ticks that a request does not share with others in its step
 * @param logged the rows in the WAL
 * @param batches its share of the steps and the socket operations, which a simulation does not
 *     count
 * @param forces its share of the fsyncs, likewise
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
  /** No work. */
  public static final NodeWork NONE = of(0, 0, 0);

  /** Returns the work of messages alone. */
  public static NodeWork of(double received, double sent, double bytes) {
    return new NodeWork(received, sent, 0, bytes, RowKindVector.NONE, 0, 0, 0, 0);
  }

  /** Returns this work with a number of messages that pass a gate. */
  public NodeWork gating(double messages) {
    return new NodeWork(received, sent, messages, bytes, rows, ticks, logged, batches, forces);
  }

  /** Returns this work with that of the rules. */
  public NodeWork deriving(RowKindVector derived, double ownTicks, double loggedRows) {
    return new NodeWork(
        received, sent, gated, bytes, derived, ownTicks, loggedRows, batches, forces);
  }

  /** Returns this work with its share of the socket operations and the fsyncs. */
  public NodeWork sharing(double operations, double fsyncs) {
    return new NodeWork(received, sent, gated, bytes, rows, ticks, logged, operations, fsyncs);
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
        forces);
  }
}
