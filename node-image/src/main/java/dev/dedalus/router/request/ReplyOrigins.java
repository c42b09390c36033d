package dev.dedalus.router.request;

import dev.dedalus.value.Value.ClientValue;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a reply comes from the shard of its request. After a split, every child finishes
 * the commands that were in flight in its parent, and answers them without the rows of other
 * shards' keys. Such a foreign reply is wrong and must never reach a client.
 *
 * <p>For sessions that ask for all replies, the shards of at most {@link RecentRequests#SLOTS}
 * ended requests are remembered. A reply to any other request may be foreign, so it is dropped.
 */
final class ReplyOrigins {
  private final RequestCounters counters;

  /** One more than the shard's index, by session and id; null if there is one shard. */
  private final @Nullable RecentRequests ended;

  ReplyOrigins(int shards, RequestCounters counters) {
    this.counters = counters;
    this.ended = shards == 1 ? null : new RecentRequests();
  }

  /** Records a request that is no longer tracked. */
  void ended(InFlightRequest request) {
    if (ended != null && request.session().allReplies()) {
      ended.put(request.session().client(), request.id(), request.shard() + 1);
    }
  }

  /**
   * Returns true if a reply is known to come from its request's shard. Otherwise counts the reply
   * as dropped.
   *
   * @param request the in-flight request with the reply's session and id, or null
   * @param shard the index of the shard that sent the reply
   */
  boolean accept(@Nullable InFlightRequest request, ClientValue client, long id, int shard) {
    if (ended == null) {
      return true;
    }
    long own = request != null ? request.shard() : ended.get(client, id) - 1;
    if (own != shard) {
      (own < 0 ? counters.repliesDropped : counters.repliesForeign).increment();
    }
    return own == shard;
  }
}
