package dev.dedalus.admin.transfer;

import dev.dedalus.placement.ShardRange;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The physical nodes of one logical node before and after a transfer, each in the order of their
 * shards. A target receives the files of the sources whose keys overlap its own.
 *
 * @param sources the shards of each source node, by name; empty for a new component
 * @param targets the shards of each target node, by name
 */
public record TransferRoute(
    NodeValue logical,
    SequencedMap<String, ShardRange> sources,
    SequencedMap<String, ShardRange> targets) {
  public TransferRoute {
    sources = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(sources));
    targets = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(targets));
  }

  /**
   * Returns the route of each logical node that has targets.
   *
   * @throws IOException if a shard would lack rows, or the rows of a shard would have no target
   */
  public static List<TransferRoute> between(
      SortedMap<String, ShardHost> sources, SortedMap<String, ShardHost> targets)
      throws IOException {
    List<TransferRoute> routes = new ArrayList<>();
    for (NodeValue logical :
        targets.values().stream().map(ShardHost::logical).distinct().toList()) {
      TransferRoute route =
          new TransferRoute(logical, ranges(sources, logical), ranges(targets, logical));
      route.requireAllShards("target", route.targets);
      if (!route.sources.isEmpty()) {
        route.requireNoMerge();
        route.requireAllShards("source", route.sources);
      } else if (count(route.targets) > 1 && hasComponent(sources, logical.component())) {
        throw new IOException(
            "the source has no rows of " + logical + ", but has other nodes of its component");
      }
      routes.add(route);
    }
    return routes;
  }

  /**
   * Returns the routes to more logical nodes, of which those without a source start empty.
   *
   * @throws IOException if another logical node lacks the source of a shard
   */
  public static List<TransferRoute> resizing(
      SortedMap<String, ShardHost> sources, SortedMap<String, ShardHost> targets)
      throws IOException {
    List<NodeValue> copied = sources.values().stream().map(ShardHost::logical).toList();
    SortedMap<String, ShardHost> receivers = new TreeMap<>();
    SortedMap<String, ShardHost> empty = new TreeMap<>();
    targets.forEach(
        (name, node) -> (copied.contains(node.logical()) ? receivers : empty).put(name, node));
    List<TransferRoute> routes = new ArrayList<>(between(sources, receivers));
    routes.addAll(between(new TreeMap<>(), empty));
    return routes;
  }

  /**
   * Returns the one route on which all targets receive the rows of a component's first logical
   * node. Neither side has durable nodes of other components.
   *
   * @param omitted the logical nodes that the source omits
   * @throws IOException if a shard would lack rows, or the position of a replica is unknown
   */
  public static TransferRoute cloning(
      String component,
      SortedMap<String, ShardHost> sources,
      Set<NodeValue> omitted,
      SortedMap<String, ShardHost> targets)
      throws IOException {
    NodeValue first = new NodeValue(component, 0);
    SequencedMap<String, ShardRange> seed = ranges(sources, first);
    if (!omitted.isEmpty() || (seed.isEmpty() && !sources.isEmpty())) {
      throw new IOException(
          "the number of logical nodes cannot change, because the source lacks some of "
              + component);
    }
    SequencedMap<String, ShardRange> all = new LinkedHashMap<>();
    for (NodeValue logical :
        targets.values().stream().map(ShardHost::logical).distinct().toList()) {
      TransferRoute route = new TransferRoute(logical, seed, ranges(targets, logical));
      route.requireAllShards("target", route.targets);
      route.requireNoMerge();
      all.putAll(route.targets);
    }
    TransferRoute route = new TransferRoute(first, seed, all);
    route.requireAllShards("source", seed);
    return route;
  }

  private static SequencedMap<String, ShardRange> ranges(
      SortedMap<String, ShardHost> nodes, NodeValue logical) {
    SequencedMap<String, ShardRange> ranges = new LinkedHashMap<>();
    nodes.entrySet().stream()
        .filter(node -> node.getValue().logical().equals(logical))
        .sorted(Comparator.comparingInt(node -> node.getValue().shards().first()))
        .forEach(node -> ranges.put(node.getKey(), node.getValue().shards()));
    return ranges;
  }

  private static boolean hasComponent(Map<String, ShardHost> nodes, String component) {
    return nodes.values().stream().anyMatch(node -> node.logical().component().equals(component));
  }

  private static int count(Map<String, ShardRange> nodes) {
    return nodes.values().stream().mapToInt(ShardRange::count).max().orElse(1);
  }

  private void requireNoMerge() throws IOException {
    if (count(targets) < count(sources)) {
      throw new IOException(
          "the source has %d shards, but the target has %d; shards cannot be merged, so plan for at least %d"
              .formatted(count(sources), count(targets), count(sources)));
    }
  }

  /** Requires that each of several shards is on exactly one node. */
  private void requireAllShards(String side, Map<String, ShardRange> nodes) throws IOException {
    int count = count(nodes);
    if (nodes.values().stream().anyMatch(range -> range.count() != count)) {
      throw new IOException(
          "the %s nodes of %s differ in their number of shards".formatted(side, logical));
    }
    for (int shard = 0; count > 1 && shard < count; shard++) {
      int index = shard;
      long hosts = nodes.values().stream().filter(range -> range.contains(index)).count();
      if (hosts != 1) {
        throw new IOException(
            "the %s has %d nodes for shard %d of %s, but must have exactly one"
                .formatted(side, hosts, shard, logical));
      }
    }
  }

  /** Returns the source nodes from which a target receives files, in the order of sending. */
  public List<String> sourcesOf(String target) {
    ShardRange range = Objects.requireNonNull(targets.get(target), target);
    return sources.entrySet().stream()
        .filter(node -> node.getValue().overlaps(range))
        .map(Map.Entry::getKey)
        .toList();
  }
}
