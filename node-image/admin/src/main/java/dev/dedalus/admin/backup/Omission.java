package dev.dedalus.admin.backup;

import dev.dedalus.value.Value.NodeValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Why a backup lacks a physical node.
 *
 * @param logical the logical node to which it belongs
 * @param reason a sentence without a period, which names the node that was unavailable
 */
public record Omission(NodeValue logical, String reason) {
  static SortedSet<NodeValue> logicalNodes(Collection<Omission> omissions) {
    SortedSet<NodeValue> nodes =
        new TreeSet<>(
            Comparator.comparing(NodeValue::component).thenComparingInt(NodeValue::ordinal));
    omissions.forEach(omission -> nodes.add(omission.logical()));
    return nodes;
  }
}
