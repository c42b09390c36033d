package dev.dedalus.quota;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The credit that one shard's requests need: that of the nodes which host the shard. Used by the
 * router's thread.
 *
 * <p>The requests in flight may use only the shard's even share of a node's grant. A shard that
 * answers nothing therefore leaves credit for the other shards of its nodes.
 */
public final class ShardCredit {
  /**
   * The credit at all nodes that host the same range of shards.
   *
   * @param shards the number of shards in that range
   */
  record Hosts(RouterCredit credit, int shards) {}

  private final Hosts[] hosts;
  private long inFlightBytes;

  ShardCredit(List<Hosts> hosts) {
    this.hosts = hosts.toArray(Hosts[]::new);
  }

  /** Returns which node's quota is exceeded and by what, or null if none is. */
  public @Nullable String exceeded() {
    for (Hosts each : hosts) {
      String reason = each.credit().exceeded();
      if (reason != null) {
        return reason;
      }
    }
    return null;
  }

  /** Returns whether a request may be sent. A shard's only request may exceed the shard's share. */
  public boolean covers(long cost) {
    for (Hosts each : hosts) {
      boolean exceedsShare =
          each.shards() > 1
              && inFlightBytes > 0
              && (inFlightBytes + cost) * each.shards() > each.credit().smallestGrantBytes();
      if (exceedsShare || !each.credit().covers(cost)) {
        return false;
      }
    }
    return true;
  }

  /** Records that a request has been sent. */
  public void charge(long cost) {
    inFlightBytes += cost;
    for (Hosts each : hosts) {
      each.credit().charge(cost);
    }
  }

  /** Records that a request that was charged has ended. */
  public void settle(long cost) {
    inFlightBytes -= cost;
    for (Hosts each : hosts) {
      each.credit().settle(cost);
    }
  }

  /** Asks the nodes for more credit, because requests are waiting for it. */
  public void askForMore() {
    for (Hosts each : hosts) {
      each.credit().refresh(true);
    }
  }
}
