package dev.dedalus.admin.backup;

import dev.dedalus.admin.transfer.CopyReport;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Component;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Decides from a program's declarations which logical nodes a backup may omit.
 *
 * <p>A restore of such a backup equals a power failure in which the omitted nodes lose their disks.
 * The program claims to tolerate that if their components declare {@code recovers from peers}, and
 * no component has more than {@code survives} nodes that are omitted or not ready. The count is in
 * whole logical nodes, so it holds for every shard of every plan into which the backup is restored.
 */
public final class FaultTolerance {
  private final Placement placement;

  /** Refers to the program and the nodes of a plan. */
  public FaultTolerance(Placement placement) {
    this.placement = placement;
  }

  /** Whether a backup may ever omit this logical node. */
  boolean isOmittable(NodeValue node) {
    Component component = placement.program().component(node.component());
    return component.recoversFromPeers() && component.survives() > 0;
  }

  /** Returns why these logical nodes must not all lose their disks, or empty if they may. */
  Optional<String> objection(Set<NodeValue> lost) {
    for (Component component : placement.program().components()) {
      long count = lost.stream().filter(component.nodes()::contains).count();
      if (count > 0 && !component.recoversFromPeers()) {
        return Optional.of(
            "component " + component.name() + " does not declare `recovers from peers`");
      }
      if (count > component.survives() || count == component.instances()) {
        return Optional.of(excess(component, count));
      }
    }
    return Optional.empty();
  }

  private static String excess(Component component, long count) {
    return "component %s declares `survives %d`, and %d of its %d nodes %s unavailable"
        .formatted(
            component.name(),
            component.survives(),
            count,
            component.instances(),
            count == 1 ? "is" : "are");
  }

  /**
   * Returns why each copied logical node that provides no redundancy was not ready.
   *
   * @param reports the report of each copied physical node
   */
  Map<NodeValue, String> unready(SortedMap<String, CopyReport> reports) {
    SortedMap<String, ShardHost> durable = DurableNodes.of(placement);
    List<NodeValue> copied =
        durable.entrySet().stream()
            .filter(node -> reports.containsKey(node.getKey()))
            .map(node -> node.getValue().logical())
            .toList();
    Map<NodeValue, String> unready = new LinkedHashMap<>();
    for (PhysicalNode node : placement.nodes()) {
      CopyReport report = reports.get(node.name());
      if (report != null) {
        report
            .unready()
            .ifPresent(why -> unready.putIfAbsent(node.logical(), node.name() + " " + why));
      } else if (copied.contains(node.logical())
          && placement.readiness(placement.part(node.part())).isPresent()) {
        unready.putIfAbsent(
            node.logical(), node.name() + " has no WAL, so it cannot report its readiness");
      }
    }
    return unready;
  }

  /** Returns why the omitted and the unready nodes are too many together, or empty. */
  Optional<String> objection(Collection<NodeValue> omitted, Map<NodeValue, String> unready) {
    for (Component component : placement.program().components()) {
      List<String> reasons =
          component.nodes().stream().filter(unready::containsKey).map(unready::get).toList();
      long count = omitted.stream().filter(component.nodes()::contains).count() + reasons.size();
      if (count > component.survives() || count == component.instances()) {
        return Optional.of(excess(component, count) + " (" + String.join("; ", reasons) + ")");
      }
    }
    return Optional.empty();
  }

  /**
   * Checks that this plan's program can rebuild the nodes that a backup omits.
   *
   * @throws IOException if it cannot; the message names the nodes and the missing declaration
   */
  public void requireRecoverable(Set<NodeValue> omitted) throws IOException {
    List<NodeValue> durable =
        DurableNodes.of(placement).values().stream().map(ShardHost::logical).toList();
    Optional<String> objection =
        omitted.stream()
            .filter(node -> !durable.contains(node))
            .findFirst()
            .map(node -> "it has no node " + node + " with durable state")
            .or(() -> objection(omitted));
    if (objection.isPresent()) {
      throw new IOException(
          ("the backup omits %s, which this program cannot rebuild: %s; restore it with the"
                  + " program of the backup")
              .formatted(
                  String.join(", ", omitted.stream().map(NodeValue::toString).toList()),
                  objection.get()));
    }
  }
}
