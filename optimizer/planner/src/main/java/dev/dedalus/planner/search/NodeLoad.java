package dev.dedalus.planner.search;

/**
 * What a request costs the busiest node of a part, or a router.
 *
 * @param workMicros the CPU time that does not depend on the size of batches
 * @param batchMicros the CPU time for its share of the operations and the fsyncs
 * @param operations its share of the socket operations, with the equivalent of the steps
 * @param fsyncs its share of the fsyncs
 */
public record NodeLoad(double workMicros, double batchMicros, double operations, double fsyncs) {

  /** Returns all CPU time, in microseconds. */
  public double micros() {
    return workMicros + batchMicros;
  }
}
