package dev.dedalus.admin.backup;

import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.util.SortedMap;
import java.util.TreeMap;

/** The nodes of a plan that have a WAL. */
public final class DurableNodes {
  private DurableNodes() {}

  /** Returns the logical node and shards of each node with a WAL, by physical name. */
  public static SortedMap<String, ShardHost> of(Placement placement) {
    SortedMap<String, ShardHost> hosts = new TreeMap<>();
    for (PhysicalNode node : placement.nodes()) {
      if (KeptRelations.hasWal(placement, placement.part(node.part()))) {
        hosts.put(node.name(), ShardHost.of(placement, node));
      }
    }
    return hosts;
  }
}
