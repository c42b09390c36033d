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
   * Returns the batches of a plan.
   *
   * @param spread the work of the busiest component, relative to that of the plan's busiest node. A
   *     faster plan needs more requests in flight to saturate it.
   * @param stretch the length of a request's path, relative to the unoptimized one. The requests in
   *     flight are divided among all its hops.
   */
  public static Batching of(
      Workload workload, MachineProfile profile, double spread, double stretch) {
    if (workload.concurrency().isPresent()) {
      int inFlight = workload.concurrency().getAsInt();
      return new Batching(inFlight, Math.max(1, StrictMath.pow(inFlight / stretch, GROWTH)));
    }
    double unoptimized =
        workload.calls().transport() == ClientTransport.HTTP
            ? StrictMath.pow(CALLS_IN_FLIGHT, GROWTH)
            : profile.outstanding();
    double requests = unoptimized * StrictMath.cbrt(spread);
    return new Batching(stretch * StrictMath.pow(requests, 1 / GROWTH), requests);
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
