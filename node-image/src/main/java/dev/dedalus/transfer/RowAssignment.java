package dev.dedalus.transfer;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.plan.Conversion;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.wal.SegmentHeader;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which durable rows of a logical node belong to one of its physical nodes. The plan may
 * differ from the one that wrote the rows. The durable state of a logical node is the union over
 * its parts, and each row goes to the parts and partitions that own it in the new plan. A local
 * watermark has no key, so each partition gets all its rows, and retains the highest in its first
 * step.
 *
 * <p>A shard takes rows only from its own ancestor, because the logs of different shards are not
 * comparable. It takes all of them, except that a {@code sharded by} table is divided by key. A row
 * whose key the ancestor does not own is therefore dropped, even if no shard splits.
 */
public final class RowAssignment {
  private final Placement placement;
  private final PhysicalNode node;
  private final String plan;
  private final boolean allowsResize;
  private final WalSchema kept;
  private final ServiceRows serviceRows;
  private final Set<SegmentHeader.DurableRelation> keptByAny = new LinkedHashSet<>();

  /**
   * Creates the assignment for a physical node.
   *
   * @param plan the plan's nodes hash, which covers what its nodes run
   */
  public RowAssignment(Placement placement, PhysicalNode node, String plan) {
    this(placement, node, plan, false);
  }

  private RowAssignment(Placement placement, PhysicalNode node, String plan, boolean allowsResize) {
    this.plan = plan;
    this.allowsResize = allowsResize;
    this.placement = placement;
    this.node = node;
    this.serviceRows = new ServiceRows(placement.program(), node.component());
    this.kept = WalSchema.of(placement, node, plan);
    for (PhysicalNode part : placement.nodes()) {
      if (part.logical().equals(node.logical()) && part.partition() == 0) {
        keptByAny.addAll(WalSchema.of(placement, part, plan).owner().relations());
      }
    }
  }

  /** Returns the assignment for sources that have other numbers of logical nodes. */
  RowAssignment allowingResize() {
    return new RowAssignment(placement, node, plan, true);
  }

  /** Returns whether a value is or contains a logical node that a resize removes. */
  boolean namesRemovedNode(Value value) {
    return switch (value) {
      case Value.NodeValue(String component, int ordinal) ->
          ordinal >= kept.owner().instances().getOrDefault(component, Integer.MAX_VALUE);
      case Value.TupleValue(List<Value> elements) ->
          elements.stream().anyMatch(this::namesRemovedNode);
      case Value.SetValue(List<Value> elements) ->
          elements.stream().anyMatch(this::namesRemovedNode);
      default -> false;
    };
  }

  /** Returns whether the sources may have other numbers of logical nodes. */
  boolean allowsResize() {
    return allowsResize;
  }

  ServiceRows serviceRows() {
    return serviceRows;
  }

  /** Returns the node's component. */
  String component() {
    return node.component();
  }

  /** Returns a relation of the node's component. */
  Optional<Relation> relation(String name) {
    return placement.relation(node.component(), name);
  }

  /** Returns the node's durable relations. */
  WalSchema kept() {
    return kept;
  }

  /** Returns the index of the column by which a split divides a table, if there is one. */
  OptionalInt shardKey(String relation) {
    return placement.shards() == 1
        ? OptionalInt.empty()
        : placement.program().sharding().tableKey(node.component(), relation);
  }

  /** Returns whether a relation is durable in any part of the logical node. */
  boolean isKeptByAny(SegmentHeader.DurableRelation relation) {
    return keptByAny.contains(relation);
  }

  /** Returns whether partition keys divide the rows of a shard among several nodes. */
  boolean isPartitionedByKey() {
    return placement.shards() == 1 && placement.part(node.part()).partitions() > 1;
  }

  /** Returns whether a row of one of the node's durable relations belongs to its partition. */
  boolean has(String relation, Row row) {
    return Routing.partitions(placement.part(node.part()), relation, row)
        .anyMatch(partition -> partition == node.partition());
  }

  /**
   * Requires that each component in both programs has the same number of logical nodes in each,
   * unless a resize is allowed or the component is cloned.
   */
  void requireInstances(SegmentHeader before, Conversion conversion) throws IOException {
    SequencedMap<String, Integer> now = kept.owner().instances();
    for (Map.Entry<String, Integer> component : before.instances().entrySet()) {
      Integer count = now.get(component.getKey());
      boolean isCloned = conversion.cloned().equals(Optional.of(component.getKey()));
      if (!allowsResize && !isCloned && count != null && !count.equals(component.getValue())) {
        throw new IOException(
            "only a live migration can change the number of logical nodes: the source has "
                + counts(before.instances())
                + ", but this protocol has "
                + counts(now));
      }
    }
  }

  private static String counts(SequencedMap<String, Integer> instances) {
    return instances.entrySet().stream()
        .map(one -> one.getValue() + " " + one.getKey())
        .collect(Collectors.joining(", "));
  }
}
