package dev.dedalus.cost;

/**
 * The CPU time per request of a part, or of the routers.
 *
 * @param busiest the work of the busiest logical instance, all its partitions together
 * @param instanceMicros the cost of that work on one node, without socket operations
 * @param totalMicros the cost of all instances together, without socket operations
 * @param instances the number of logical instances; 1 for the routers
 */
public record PartLoad(NodeWork busiest, double instanceMicros, double totalMicros, int instances) {
  /** Returns the busiest instance's share of the work of all instances. */
  public double busiestPart() {
    return totalMicros == 0 ? 1 : instanceMicros / totalMicros;
  }
}
