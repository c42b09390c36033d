package dev.dedalus.quota;

import dev.dedalus.transport.AnswerCredit.Priority;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The credit that one shard's requests need: that of the nodes which host the shard. Used by the
 * router's thread.
 *
 * <p>The requests in flight may use only the shard's even share of a node's grant. A shard that
 * answers nothing therefore leaves credit for the other shards of its nodes.
 */
public final class ShardCredit {
  /** The credit at all nodes that host a range of {@code shards}, from the first one on. */
  record Hosts(RouterCredit credit, int firstShard, int shards) {}

  /** The limit of the reservations for answers while no node that stores answers responds. */
  private static final long DEFAULT_ANSWER_BYTES = 4L * 1024 * 1024;

  private final Hosts[] hosts;
  private long inFlightBytes;
  private long reservedAnswerBytes;

  ShardCredit(List<Hosts> hosts) {
    this.hosts = hosts.toArray(Hosts[]::new);
  }

  /** Returns which node's quota is exceeded and by what, or null if none is. */
  public @Nullable String exceeded() {
    return first(RouterCredit::exceeded);
  }

  /** Returns a node with a reliable channel at its limit, or null if there is none. */
  public @Nullable String backlogged() {
    return first(RouterCredit::backlogged);
  }

  private @Nullable String first(Function<RouterCredit, @Nullable String> report) {
    for (Hosts each : hosts) {
      String text = report.apply(each.credit());
      if (text != null) {
        return text;
      }
    }
    return null;
  }

  /** Returns the instance of a component that claims to lead, or else the given one. */
  public int leaderOr(String component, int instance) {
    for (Hosts each : hosts) {
      Integer leader = each.credit().leader(component);
      if (leader != null) {
        return leader;
      }
    }
    return instance;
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

  /** Returns the hosts that are closest to their quota, or empty if no node has one. */
  Optional<Hosts> fullest() {
    return Stream.of(hosts).min(Comparator.comparingLong(each -> each.credit().headroom().bytes()));
  }

  /** Returns whether more nodes of a replicated component are down than it survives. */
  public boolean lacksQuorum() {
    for (Hosts each : hosts) {
      if (each.credit().lacksQuorum()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a node has reported that it has no budget for such answers. */
  public boolean isExhausted(Priority priority) {
    for (Hosts each : hosts) {
      if (each.credit().answers().isExhausted(priority)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether every node has credit for another answer. */
  public boolean coversAnswer(Priority priority) {
    boolean granted = false;
    for (Hosts each : hosts) {
      if (!each.credit().answers().covers(priority, reservedAnswerBytes == 0)) {
        return false;
      }
      granted |= each.credit().answers().hasGrant();
    }
    return granted || reservedAnswerBytes < DEFAULT_ANSWER_BYTES;
  }

  /** Reserves credit for the answer to a request in flight. */
  public void reserveAnswer(long bytes) {
    reservedAnswerBytes += bytes;
    for (Hosts each : hosts) {
      each.credit().answers().reserve(bytes);
    }
  }

  /** Replaces a reservation, which may be zero, with the size of the answer. */
  public void settleAnswer(long reservedBytes, long answerBytes) {
    reservedAnswerBytes -= reservedBytes;
    for (Hosts each : hosts) {
      each.credit().answers().settle(reservedBytes, reservedBytes == 0 ? 0 : answerBytes);
      each.credit().answers().replied(answerBytes);
    }
  }
}
