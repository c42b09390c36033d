package dev.dedalus.storage;

import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import dev.dedalus.transport.tls.PeerNames;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the plan says about the handling of a node's disk. All sets contain names of other
 * processes.
 *
 * @param recoversFromPeers whether the node starts blank after a loss without a decision
 * @param durableParts the parts of the restart group that have a WAL
 * @param readinessParts the parts of the restart group that evaluate the readiness condition
 * @param witnesses the peers that remember this node's WAL position
 * @param sources the peers that must have their data before the node recovers from a loss
 */
public record StorageRole(
    boolean recoversFromPeers,
    Set<String> durableParts,
    Set<String> readinessParts,
    Set<String> witnesses,
    List<RecoverySources> sources) {
  public StorageRole {
    durableParts = sorted(durableParts);
    readinessParts = sorted(readinessParts);
    witnesses = sorted(witnesses);
    sources = List.copyOf(sources);
  }

  private static Set<String> sorted(Set<String> names) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(names));
  }

  /**
   * Returns the role of a node.
   *
   * @param routers the plan's initial number of routers
   */
  public static StorageRole of(Placement placement, PhysicalNode node, int routers) {
    List<PhysicalNode> group = CarryingParts.othersOf(placement, node);
    return new StorageRole(
        placement.recoversFromPeers(placement.part(node.part())),
        names(group.stream().filter(part -> isDurable(placement, part))),
        names(
            group.stream()
                .filter(part -> placement.readiness(placement.part(part.part())).isPresent())),
        isDurable(placement, node) ? witnesses(placement, node, routers) : Set.of(),
        isDurable(placement, node) ? RecoverySources.of(placement, node) : List.of());
  }

  static boolean isDurable(Placement placement, PhysicalNode node) {
    return KeptRelations.hasWal(placement, placement.part(node.part()));
  }

  /**
   * The receivers of the node's messages can depend on its state. Its group and its counterparts in
   * the other logical nodes are added, because they have WALs and so remember across restarts. A
   * node that hosts none of the same shards receives nothing.
   */
  private static Set<String> witnesses(Placement placement, PhysicalNode node, int routers) {
    Set<String> receivers =
        Routes.of(placement).stream()
            .filter(route -> route.from().equals(node.part()))
            .map(Route::to)
            .collect(Collectors.toSet());
    SortedSet<String> names = names(CarryingParts.othersOf(placement, node).stream());
    ShardRange shards = placement.shardsOf(node);
    for (PhysicalNode other : placement.nodes()) {
      boolean counterpart =
          other.part().equals(node.part()) && other.partition() == node.partition();
      if (!other.equals(node)
          && (counterpart || receivers.contains(other.part()))
          && placement.shardsOf(other).overlaps(shards)) {
        names.add(other.name());
      }
    }
    RecoverySources.of(placement, node).forEach(sources -> names.addAll(sources.nodes()));
    if (receivers.contains(Route.CLIENT)) {
      IntStream.range(0, routers).forEach(router -> names.add(PeerNames.router(router)));
    }
    return names;
  }

  private static SortedSet<String> names(Stream<PhysicalNode> nodes) {
    return nodes.map(PhysicalNode::name).collect(Collectors.toCollection(TreeSet::new));
  }
}
