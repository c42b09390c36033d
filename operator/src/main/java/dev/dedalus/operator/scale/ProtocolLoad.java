package dev.dedalus.operator.scale;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The load on the pods of a protocol's active plan during one window.
 *
 * @param time the end of the window
 * @param pods the pods whose process answered at both ends of the window
 * @param isComplete whether these are all pods of the plan
 * @param perSecond the answered requests of all routers, or the sent ones if none has a reply
 * @param hasLostRequests whether routers rejected requests for overload, or requests timed out
 * @param exceedsQuota whether routers rejected requests because of a storage quota
 * @param keys empty if the program has no shard key, or no router has reported its sample
 */
record ProtocolLoad(
    Instant time,
    List<PodLoad> pods,
    boolean isComplete,
    double perSecond,
    boolean hasLostRequests,
    boolean exceedsQuota,
    Optional<KeyRanges> keys) {
  ProtocolLoad {
    pods = List.copyOf(pods);
  }

  Stream<PodLoad> nodes() {
    return pods.stream().filter(pod -> !pod.isRouter());
  }

  Stream<PodLoad> routers() {
    return pods.stream().filter(PodLoad::isRouter);
  }

  Optional<PodLoad> saturatedNode() {
    return busiest(nodes().filter(PodLoad::isSaturated));
  }

  Optional<PodLoad> saturatedRouter() {
    return busiest(routers().filter(PodLoad::isSaturated));
  }

  static Optional<PodLoad> busiest(Stream<PodLoad> pods) {
    return pods.max(Comparator.comparingDouble(PodLoad::utilization));
  }

  /** The number of routers that the load would keep fully busy. */
  double busyRouters() {
    return routers().mapToDouble(PodLoad::utilization).sum();
  }

  Optional<PodLoad> fullestNode() {
    return nodes().max(Comparator.comparingDouble(PodLoad::fullness));
  }

  double fullness() {
    return fullestNode().map(PodLoad::fullness).orElse(0.0);
  }

  /** Whether nothing holds requests back, so that the CPU use reflects the whole demand. */
  boolean isCalm() {
    return isComplete
        && !hasLostRequests
        && !exceedsQuota
        && pods.stream().allMatch(pod -> pod.state() == PodLoad.State.NORMAL);
  }
}
