package dev.dedalus.admin.watch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The load of one shard, summed over all routers.
 *
 * @param unanswered the requests that are in flight now
 */
public record ShardLoad(
    int shard, State state, double requestsPerSecond, double repliesPerSecond, long unanswered) {
  private static final String REQUESTS = "dedalus_router_shard_requests_total";
  private static final String REPLIES = "dedalus_router_shard_replies_total";
  private static final String UNANSWERED = "dedalus_router_shard_unanswered";
  private static final String LABEL = "shard";

  private static final int HOT_FACTOR = 2;

  /** Below this rate, differences between shards are mostly chance, and do no harm. */
  private static final int HOT_PER_SECOND_MIN = 50;

  /** Whether a shard needs attention. */
  public enum State {
    NORMAL,
    /** The shard gets more than twice the mean request rate of the other shards. */
    HOT,
    /** Requests were in flight at the oldest and at the newest reading, and none was answered. */
    STALLED
  }

  /** Returns the load of each shard, by index; empty if the plan is not sharded. */
  static List<ShardLoad> of(int shards, Collection<RateWindow> processes) {
    if (shards == 1) {
      return List.of();
    }
    double[] requests = sum(shards, processes, one -> one.perSecond(REQUESTS, LABEL));
    double[] replies = sum(shards, processes, one -> one.perSecond(REPLIES, LABEL));
    double[] before = sum(shards, processes, one -> one.oldest(UNANSWERED, LABEL));
    double[] now = sum(shards, processes, one -> one.last(UNANSWERED, LABEL));
    double total = Arrays.stream(requests).sum();
    List<ShardLoad> loads = new ArrayList<>();
    for (int i = 0; i < shards; i++) {
      boolean stalled = before[i] > 0 && now[i] > 0 && replies[i] == 0;
      boolean hot =
          requests[i] >= HOT_PER_SECOND_MIN
              && requests[i] > HOT_FACTOR * (total - requests[i]) / (shards - 1);
      State state = stalled ? State.STALLED : hot ? State.HOT : State.NORMAL;
      loads.add(new ShardLoad(i, state, requests[i], replies[i], Math.round(now[i])));
    }
    return Collections.unmodifiableList(loads);
  }

  private static double[] sum(
      int shards,
      Collection<RateWindow> processes,
      Function<RateWindow, Map<String, Double>> metric) {
    double[] sums = new double[shards];
    for (RateWindow process : processes) {
      Map<String, Double> values = metric.apply(process);
      Arrays.setAll(sums, i -> sums[i] + values.getOrDefault(Integer.toString(i), 0.0));
    }
    return sums;
  }
}
