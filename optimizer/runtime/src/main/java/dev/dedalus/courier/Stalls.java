package dev.dedalus.courier;

import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter.Fronts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the channels and the tables of timers that make no progress for lack of memory. A stage
 * that yields to other messages is not stalled, so only the cause is named. The oldest front of a
 * queue decides, because the smaller transactions of other keys may still pass it.
 */
final class Stalls {
  static final long STALL_MILLIS = 30_000;

  private final ServiceContract contract;
  private final List<ShardLink> links;
  private final Map<Queue, Progress> progress = new HashMap<>();
  private volatile Set<Long> stalled = Set.of();

  private record Queue(int shard, long tag, boolean multiplies) {}

  /**
   * The state of a queue when it last made progress, that is, when its oldest front changed or the
   * number of parked messages fell below the recorded one.
   *
   * @param parked those of the queue's handler in all shards
   */
  private record Progress(long first, long parked, long millis) {}

  Stalls(ServiceContract contract, List<ShardLink> links) {
    this.contract = contract;
    this.links = links;
  }

  /** Any thread may call this. */
  boolean isStalled(Handler handler) {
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
    Map<Queue, Progress> earlier = new HashMap<>(progress);
    progress.clear();
    for (ShardLink link : links) {
      for (Fronts fronts : link.status.flow().fronts()) {
        Handler handler = contract.handler(fronts.tag());
        if (link.leader.isLost()
            || backlog.map(one -> one.yields(handler.stage(), 0)).orElse(true)) {
          continue;
        }
        Queue queue = new Queue(link.shard, fronts.tag(), fronts.multiplies());
        long parked = links.stream().mapToLong(each -> each.status.parked(handler)).sum();
        Progress last = earlier.get(queue);
        if (last == null || last.first() != fronts.first() || parked < last.parked()) {
          last = new Progress(fronts.first(), parked, nowMillis);
        }
        progress.put(queue, last);
        since.merge(handler.tag(), last.millis(), Math::min);
      }
    }
    stalled =
        since.entrySet().stream()
            .filter(one -> nowMillis - one.getValue() >= STALL_MILLIS)
            .map(Map.Entry::getKey)
            .collect(Collectors.toUnmodifiableSet());
  }
}
