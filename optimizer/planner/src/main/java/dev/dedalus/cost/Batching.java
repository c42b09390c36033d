package dev.dedalus.cost;

import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Workload;

/**
 * How many requests travel together, and so share the steps, socket operations and fsyncs of a node
 * (docs/internals/planner.md#batches).
 *
 * @param inFlight the requests that all clients together have sent, and that have no reply
 * @param requests the mean size of a batch before partitions divide it; at least 1
 */
public record Batching(double inFlight, double requests) {

  /** With more requests in flight, batches are larger, and there are also more of them. */
  private static final double GROWTH = 0.8;

  /** Each call needs its own connection, so clients keep fewer of them in flight. */
  private static final double CALLS_IN_FLIGHT = 300;

  /**
   * Returns the batches of a plan. Requests wait at every node that is as busy as the busiest, so a
   * faster plan needs more of them for batches of the same size.
   *
   * @param spread the work of the busiest component, relative to that of the plan's busiest node
   */
  public static Batching of(Workload workload, MachineProfile profile, double spread) {
    double saturating =
        workload.calls().transport() == ClientTransport.HTTP
            ? CALLS_IN_FLIGHT
            : StrictMath.pow(profile.outstanding(), 1 / GROWTH);
    double inFlight =
        workload.concurrency().isPresent()
            ? workload.concurrency().getAsInt()
            : saturating * StrictMath.pow(spread, 1 / GROWTH);
    double requests = StrictMath.pow(inFlight, GROWTH) / StrictMath.cbrt(spread * spread);
    return new Batching(inFlight, Math.clamp(requests, 1, inFlight));
  }

  /**
   * Returns the probability that a batch needs an operation.
   *
   * @param perRequest how often a request needs it
   */
  public double chance(double perRequest) {
    return perRequest >= 1 ? 1 : 1 - StrictMath.exp(requests * StrictMath.log1p(-perRequest));
  }
}
