package dev.dedalus.courier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the channels and the tables of timers that make no progress for lack of memory. A stage
 * that yields to other messages is not stalled, so only the cause is named.
 */
final class Stalls {
  static final long STALL_MILLIS = 30_000;

  private final Handlers handlers;
  private final List<ShardLink> links;
  private final Map<Long, Progress> progress = new HashMap<>();
  private volatile Set<Long> stalled = Set.of();

  /**
   * The last sign of progress of a handler that has fronts.
   *
   * @param resumedAt by shard
   */
  private record Progress(Map<Integer, Long> resumedAt, long millis) {}

  Stalls(Handlers handlers, List<ShardLink> links) {
    this.handlers = handlers;
    this.links = links;
  }

  /** Any thread may call this. */
  boolean isStalled(Handlers.Handler handler) {
    return stalled.contains(handler.tag());
  }

  /**
   * Judges the latest reports.
   *
   * @param backlog empty in revision 5
   * @param blockedSince the time since which a delivery has found no room, by its first tag
   */
  void update(Optional<Backlog> backlog, Map<Long, Long> blockedSince, long nowMillis) {
    Map<Long, Long> since = new HashMap<>(blockedSince);
    for (Handlers.Handler handler : handlers.all()) {
      Map<Integer, Long> resumedAt = resumedAt(handler);
      if (resumedAt.isEmpty() || backlog.map(one -> one.yields(handler.stage(), 0)).orElse(true)) {
        progress.remove(handler.tag());
        continue;
      }
      Progress last =
          progress.compute(
              handler.tag(),
              (_, old) ->
                  old != null && old.resumedAt().equals(resumedAt)
                      ? old
                      : new Progress(resumedAt, nowMillis));
      since.merge(handler.tag(), last.millis(), Math::min);
    }
    stalled =
        since.entrySet().stream()
            .filter(one -> nowMillis - one.getValue() >= STALL_MILLIS)
            .map(Map.Entry::getKey)
            .collect(Collectors.toUnmodifiableSet());
  }

  private Map<Integer, Long> resumedAt(Handlers.Handler handler) {
    Map<Integer, Long> byShard = new HashMap<>();
    for (ShardLink link : links) {
      for (ShardStatus.Fronts fronts : link.status.flow().fronts()) {
        if (fronts.tag() == handler.tag() && !link.leader.isLost()) {
          byShard.put(link.shard, fronts.resumedAt());
        }
      }
    }
    return byShard;
  }
}
