package dev.dedalus.operator.scale;

/**
 * The load on the pods of a protocol during one interval.
 *
 * @param busiest the name of the pod with the highest {@code share}
 * @param share that pod's CPU use as a fraction of its limit, or of one core if it has no limit
 * @param repliesPerSecond the total of all routers
 * @param overloaded whether routers rejected requests, or requests timed out
 * @param fullness the highest fraction of a storage quota that any pod uses
 */
public record PodLoad(
    String busiest, double share, double repliesPerSecond, boolean overloaded, double fullness) {}
