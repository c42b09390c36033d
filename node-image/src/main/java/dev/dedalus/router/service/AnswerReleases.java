package dev.dedalus.router.service;

import dev.dedalus.courier.ServerLinks;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.quota.ShardCredit;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.semantics.contract.ToServer.SessionLow;
import dev.dedalus.transport.AnswerCredit.Priority;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Asks the servers of a service to free stored answers, as {@code lib/raft/releases.ded} describes.
 * No message is repeated, because an answer whose release is lost still expires.
 */
final class AnswerReleases {
  static final int PENDING_MAX = 16_384;

  /** At most the {@code releases_max} of the library, which also serves other routers. */
  static final int MESSAGE_SESSIONS_MAX = 256;

  static final long RECLAIM_MILLIS = 1_000;

  private final ServerLinks links;
  private final CreditLedger credit;
  private final int shards;
  private final SequencedMap<ClientValue, Long> pending = new LinkedHashMap<>();
  private long nextReclaimMillis = Long.MIN_VALUE;

  AnswerReleases(ServerLinks links, CreditLedger credit, int shards) {
    this.links = links;
    this.credit = credit;
    this.shards = shards;
  }

  /** Frees a session's answers below a low, unless too many releases are pending. */
  void add(ClientValue session, long low) {
    if (pending.size() < PENDING_MAX) {
      pending.merge(session, low, Math::max);
    }
  }

  void advance(long nowMillis) {
    if (!pending.isEmpty()) {
      // Any router takes a release, so it does not know which shards the session has used.
      ToServer release = takePending();
      for (int shard = 0; shard < shards; shard++) {
        links.send(shard, ServerLinks.ALL, release);
      }
    }
    if (nowMillis >= nextReclaimMillis) {
      nextReclaimMillis = nowMillis + RECLAIM_MILLIS;
      for (int shard = 0; shard < shards; shard++) {
        if (isShortOfSpace(credit.shard(shard))) {
          links.send(shard, ServerLinks.ALL, new ToServer.Reclaim());
        }
      }
    }
  }

  private ToServer takePending() {
    List<SessionLow> lows = new ArrayList<>();
    while (!pending.isEmpty() && lows.size() < MESSAGE_SESSIONS_MAX) {
      Map.Entry<ClientValue, Long> next = pending.pollFirstEntry();
      lows.add(new SessionLow(next.getKey(), next.getValue()));
    }
    return new ToServer.Release(lows);
  }

  /** No request of a service has a lower priority than {@link Priority#MEDIUM}. */
  private static boolean isShortOfSpace(ShardCredit shard) {
    return shard.isExhausted(Priority.MEDIUM) || shard.exceeded() != null;
  }
}
