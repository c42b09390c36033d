package dev.dedalus.gate;

import java.util.Optional;

/**
 * The barriers that order a partition's own arrivals among the upstream node's steps.
 *
 * @param <A> how the host describes all arrivals that it has received up to some moment
 */
public interface BarrierRequests<A> {
  /** Whether the partition has run its first step, and awaits no marker. */
  boolean mayRequestBarrier();

  /** Asks for a marker that will cover these arrivals. */
  void requestBarrier(A arrivals);

  /** The arrivals that the latest marker covers. Steps may take these, and no others. */
  Optional<A> covered();
}
