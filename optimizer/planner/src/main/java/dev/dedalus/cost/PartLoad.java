package dev.dedalus.cost;

/**
 * What a request costs a part, or the routers.
 *
 * @param busiest the work of the busiest logical instance, all its partitions together
 * @param instanceMicros what that costs if it is one node, without reads and writes of sockets
 * @param totalMicros what all instances cost together, likewise
 * @param instances how many logical instances there are; of routers 1
 */
public record PartLoad(NodeWork busiest, double instanceMicros, double totalMicros, int instances) {
  /** Which part of what all instances do the busiest does. */
  public double busiestPart() {
    return totalMicros == 0 ? 1 : instanceMicros / totalMicros;
  }
}
