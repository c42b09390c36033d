package dev.dedalus.admin.transfer;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.value.Value.NodeValue;

/**
 * The share of a protocol's durable state that a physical node holds or receives.
 *
 * @param logical the logical node to which the physical node belongs
 * @param shards the shards that it hosts. In an unsharded plan, several physical nodes can hold
 *     different rows of the only shard.
 */
public record ShardHost(NodeValue logical, ShardRange shards) {
  /** Returns the share of a node in a plan. */
  public static ShardHost of(Placement placement, PhysicalNode node) {
    return new ShardHost(node.logical(), placement.shardsOf(node));
  }

  /** Returns the share of any physical node of a logical node in a plan with one shard. */
  public static ShardHost unsharded(NodeValue logical) {
    return new ShardHost(logical, ShardRange.WHOLE);
  }
}
