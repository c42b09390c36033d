package dev.dedalus.quota;

import dev.dedalus.courier.NodeSpace;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BiFunction;

/**
 * All credit of a router. Nodes that host the same range of shards are charged for the same
 * requests, so they share one {@link RouterCredit}. Used by the router's thread.
 */
public final class CreditLedger implements NodeSpace {
  private final List<RouterCredit> ranges = new ArrayList<>();
  private final Map<String, RouterCredit> byNode = new HashMap<>();
  private final List<ShardCredit> byShard = new ArrayList<>();

  /**
   * Creates a ledger without grants.
   *
   * @param nodes the nodes that hold state, by the shards that they host
   * @param network sends a query to a node
   */
  public CreditLedger(
      int shards,
      SequencedMap<ShardRange, List<StatefulNode>> nodes,
      BiFunction<String, QuotaQuery, QuotaQuery.Outcome> network) {
    List<List<ShardCredit.Hosts>> hosts = new ArrayList<>();
    for (int shard = 0; shard < shards; shard++) {
      hosts.add(new ArrayList<>());
    }
    nodes.forEach((range, members) -> {
      RouterCredit credit = new RouterCredit(members, network);
      ranges.add(credit);
      members.forEach(node -> byNode.put(node.name(), credit));
      ShardCredit.Hosts these = new ShardCredit.Hosts(credit, range.first(), range.size());
      range.shards().forEach(shard -> hosts.get(shard.index()).add(these));
    });
    hosts.forEach(each -> byShard.add(new ShardCredit(each)));
  }

  /** Returns a ledger for the nodes of a placement that hold state. */
  public static CreditLedger of(
      Placement placement, BiFunction<String, QuotaQuery, QuotaQuery.Outcome> network) {
    SequencedMap<ShardRange, List<StatefulNode>> nodes = new LinkedHashMap<>();
    for (PhysicalNode node : CarryingParts.nodes(placement)) {
      int survives = placement.program().component(node.component()).survives();
      nodes
          .computeIfAbsent(placement.shardsOf(node), _ -> new ArrayList<>())
          .add(new StatefulNode(node.name(), node.logical(), survives));
    }
    return new CreditLedger(placement.shards(), nodes, network);
  }

  /** Returns a ledger for shards whose nodes have no quota. */
  public static CreditLedger unlimited(int shards) {
    return new CreditLedger(
        shards,
        new LinkedHashMap<>(),
        (node, _) -> {
          throw new IllegalStateException(node + " has no quota");
        });
  }

  /** Returns the credit for the shard with this index. */
  public ShardCredit shard(int index) {
    return byShard.get(index);
  }

  @Override
  public Report report(int shard) {
    Report unlimited = UNLIMITED.report(shard);
    return shard(shard)
        .fullest()
        .map(hosts -> {
          RouterCredit.Headroom headroom = hosts.credit().headroom();
          return new Report(
              hosts.firstShard(),
              hosts.shards(),
              Math.min(headroom.bytes(), unlimited.freeBytes()) + reserveBytes(),
              headroom.query(),
              hosts.credit().nextQuery());
        })
        .orElse(unlimited);
  }

  @Override
  public void refresh(int shard) {
    shard(shard).fullest().ifPresent(hosts -> hosts.credit().askAgain());
  }

  /** Returns whether requests should avoid a node, which counts as down for lack of disk space. */
  public boolean bypasses(String node) {
    RouterCredit credit = byNode.get(node);
    return credit != null && credit.bypasses(node);
  }

  /** Records a node's answer. */
  public void granted(String node, QuotaGrant grant) {
    RouterCredit credit = byNode.get(node);
    if (credit != null) {
      credit.granted(node, grant);
    }
  }

  /**
   * Advances the clock. Call this regularly, once the addresses of the nodes are known.
   *
   * @param nowMillis the time on a monotonic clock
   */
  public void advance(long nowMillis) {
    ranges.forEach(credit -> credit.advance(nowMillis));
  }
}
