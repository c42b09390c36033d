package dev.dedalus.operator.scale;

/**
 * What the pods of a protocol did for a while.
 *
 * @param busiest the name of the pod that used most of what it may use
 * @param share of what it may use, a whole core where it has no limit; 1 is all
 * @param repliesPerSecond of all routers
 * @param overloaded whether routers refused requests, or waited in vain for replies
 * @param fullness the highest fraction of a storage quota that any pod uses
 */
public record PodLoad(
    String busiest, double share, double repliesPerSecond, boolean overloaded, double fullness) {}
