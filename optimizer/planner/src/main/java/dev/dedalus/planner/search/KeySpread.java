package dev.dedalus.planner.search;

import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Measures whether the arrivals at a part have different keys. For example, all rules may agree on
 * a leader's ballot as their key. Every message has the same ballot, so all partitions but one
 * would be idle.
 */
final class KeySpread implements NetworkListener {
  /** The share of arrivals with one value of a key from which on partitions do not help. */
  private static final double DULL = 0.5;

  /** The share that one value may have if a longer key is available. */
  private static final double EVEN = 0.1;

  private final Set<String> parts;
  private final Map<String, List<Fact>> arrived = new HashMap<>();

  /** Observes the arrivals at some parts. */
  KeySpread(Set<String> parts) {
    this.parts = Set.copyOf(parts);
  }

  @Override
  public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
    if (parts.contains(node.part())) {
      arrived.computeIfAbsent(node.part(), part -> new ArrayList<>()).addAll(arrivals);
    }
  }

  @Override
  public void lost(Message message) {}

  /** Whether partitions share the work if a part is partitioned this way. */
  boolean isShared(String part, Distribution way) {
    return isWithin(DULL, part, way);
  }

  /** Whether a key has so many values that a longer one would divide the work no better. */
  boolean isEven(String part, Distribution way) {
    return isWithin(EVEN, part, way);
  }

  private boolean isWithin(double shareMax, String part, Distribution way) {
    if (!(way instanceof Distribution.ByKey by)) {
      return true;
    }
    Map<List<Value>, Integer> counts = new HashMap<>();
    int all = 0;
    int most = 0;
    for (Fact arrival : arrived.getOrDefault(part, List.of())) {
      Key key = by.keys().get(arrival.relation());
      if (key != null) {
        all++;
        most = Math.max(most, counts.merge(key.of(arrival.row()), 1, Integer::sum));
      }
    }
    return most <= shareMax * all;
  }

  /** Whether the keys cover most arrivals of a part, and do not spread them. */
  boolean hasHotKey(String part, Distribution way) {
    List<Fact> all = arrived.getOrDefault(part, List.of());
    return way instanceof Distribution.ByKey by
        && !isShared(part, way)
        && all.stream().filter(one -> by.keys().containsKey(one.relation())).count()
            > DULL * all.size();
  }
}
