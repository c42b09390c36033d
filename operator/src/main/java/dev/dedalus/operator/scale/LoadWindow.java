package dev.dedalus.operator.scale;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.watch.HealthReading;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.scale.PodCounters.Counter;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the load of the last two minutes from successive samples of one plan's pods. */
final class LoadWindow {
  static final Duration LENGTH = Duration.ofMinutes(2);

  /** A sample that follows the previous one sooner is ignored, which limits the memory. */
  static final Duration SPACING_MIN = Duration.ofSeconds(10);

  /** After a gap in the samples, the window starts again instead of growing beyond this length. */
  private static final Duration LENGTH_MAX = Duration.ofMinutes(3);

  private final List<Snapshot> snapshots = new ArrayList<>();

  private record Snapshot(
      Instant time, SortedMap<String, PodCounters> pods, Optional<KeyRanges> keys) {
    List<PodCounters> routers() {
      return pods.values().stream().filter(PodCounters::isRouter).toList();
    }
  }

  /** Adds a sample, and returns false if it was ignored. */
  boolean add(MetricsSample sample) {
    Instant now = sample.time();
    if (!snapshots.isEmpty() && now.isBefore(snapshots.getLast().time().plus(SPACING_MIN))) {
      return false;
    }
    snapshots.removeIf(old -> old.time().isBefore(now.minus(LENGTH_MAX)));
    snapshots.add(snapshot(sample));
    while (snapshots.size() > 1 && !snapshots.get(1).time().isAfter(now.minus(LENGTH))) {
      snapshots.removeFirst();
    }
    return true;
  }

  int size() {
    return snapshots.size();
  }

  private static Snapshot snapshot(MetricsSample sample) {
    SortedMap<String, PodCounters> pods = new TreeMap<>();
    List<MetricsText> routers = new ArrayList<>();
    for (Pod pod : sample.pods()) {
      HealthReading reading = sample.readings().get(pod.getMetadata().getName());
      if (reading != null && reading.isAnswer()) {
        PodCounters counters = PodCounters.of(pod, reading);
        pods.put(pod.getMetadata().getName(), counters);
        if (counters.isRouter()) {
          routers.add(reading.page());
        }
      }
    }
    return new Snapshot(sample.time(), pods, KeyRanges.of(routers));
  }

  /**
   * Returns the load. It is empty until the samples span the window, and if a router has started or
   * stopped within it, because some requests were then not counted.
   *
   * @param planned the number of pods of the plan
   */
  Optional<ProtocolLoad> load(int planned) {
    if (snapshots.isEmpty()) {
      return Optional.empty();
    }
    Snapshot from = snapshots.getFirst();
    Snapshot to = snapshots.getLast();
    List<PodLoad> pods = new ArrayList<>();
    to.pods()
        .forEach((name, counters) -> {
          PodCounters earlier = from.pods().get(name);
          if (earlier != null && counters.continues(earlier)) {
            pods.add(PodLoad.between(name, earlier, counters));
          }
        });
    long routers = pods.stream().filter(PodLoad::isRouter).count();
    if (from.time().isAfter(to.time().minus(LENGTH))
        || routers == 0
        || routers != from.routers().size()
        || routers != to.routers().size()) {
      return Optional.empty();
    }
    double replied = routerRate(Counter.REPLIED, from, to);
    boolean hasLost = routerRate(Counter.LOST, from, to) > 0;
    return Optional.of(
        new ProtocolLoad(
            to.time(),
            pods,
            pods.size() == planned,
            replied > 0 || hasLost ? replied : routerRate(Counter.SENT, from, to),
            hasLost,
            routerRate(Counter.OVER_QUOTA, from, to) > 0,
            from.keys().flatMap(earlier -> to.keys().map(keys -> keys.since(earlier)))));
  }

  private static double routerRate(Counter counter, Snapshot from, Snapshot to) {
    return to.pods().entrySet().stream()
        .filter(pod -> pod.getValue().isRouter())
        .mapToDouble(pod ->
            pod.getValue().rate(counter, Objects.requireNonNull(from.pods().get(pod.getKey()))))
        .sum();
  }
}
