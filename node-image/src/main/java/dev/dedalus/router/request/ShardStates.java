package dev.dedalus.router.request;

import dev.dedalus.placement.Shard;
import dev.dedalus.quota.CreditLedger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The limits and observations that a router keeps separately for each shard, so that a shard that
 * is slow or down does not affect the others. An unsharded plan has one shard.
 */
final class ShardStates {
  /** The state of one shard. */
  record State(RequestWindow window, QuotaAdmission quota, RetryPolicy retryPolicy) {}

  private final State[] states;
  private int firstReleased;

  ShardStates(int count, RouterLimits limits, CreditLedger credit) {
    states = new State[count];
    for (int index = 0; index < count; index++) {
      Shard shard = new Shard(index, count);
      states[index] =
          new State(
              new RequestWindow(limits.windowPerShard(count), shard),
              new QuotaAdmission(credit.shard(index)),
              new RetryPolicy(shard));
    }
  }

  State get(int shard) {
    return states[shard];
  }

  /**
   * Sends or rejects the requests that wait for credit. The shards of a node compete for its
   * credit, so they take turns in being first.
   */
  void release(Consumer<InFlightRequest> send, BiConsumer<InFlightRequest, Answer.Refused> reject) {
    firstReleased = (firstReleased + 1) % states.length;
    for (int i = 0; i < states.length; i++) {
      states[(firstReleased + i) % states.length].quota().release(send, reject);
    }
  }

  /** Updates the gauges of unanswered requests. */
  void publish(RequestCounters counters) {
    for (int index = 0; index < states.length; index++) {
      counters.shards.get(index).unanswered.set(states[index].window().unanswered());
    }
  }
}
