package dev.dedalus.placement;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;

/**
 * Which parts of a logical node lose what they carry together (docs/internals/recovery.md): those
 * with a {@code :+} rule, those that can tell how often the node has started, and those at a gate,
 * which number what they hand over and remember what stands. Any other part is after a restart what
 * it was before, but for messages that it loses. It joins the group only in a component with
 * decoupled roles, where it could otherwise deliver a message that the node sent to itself before a
 * crash.
 */
public final class CarryingParts {
  private CarryingParts() {}

  /**
   * The other physical nodes of a node's group; none if it restarts alone, or if it hosts shards.
   */
  public static List<PhysicalNode> othersOf(Placement placement, PhysicalNode node) {
    return placement.shards() == 1 && isMember(placement, placement.part(node.part()))
        ? placement.nodes().stream()
            .filter(other -> other.logical().equals(node.logical()) && !other.equals(node))
            .filter(other -> isMember(placement, placement.part(other.part())))
            .toList()
        : List.of();
  }

  /** Returns the physical nodes of all parts that hold state. */
  public static List<PhysicalNode> nodes(Placement placement) {
    return placement.nodes().stream()
        .filter(node -> carries(placement, placement.part(node.part())))
        .toList();
  }

  /** Whether the processes of a part have WALs, and their group has no common first commit. */
  public static boolean commitsSeparately(Placement placement, Part part) {
    Optional<Gate> joint = placement.gateAt(part.name()).filter(Gate::isJoint);
    long members =
        placement.partsOf(part.component()).stream()
            .filter(other -> !other.name().equals(part.name()) && isMember(placement, other))
            .count();
    return placement.program().durable()
        && placement.shards() == 1
        && (joint.isPresent() ? members > 1 : part.partitions() > 1 || members > 0)
        && !KeptRelations.of(placement, part).isEmpty();
  }

  private static boolean isMember(Placement placement, Part part) {
    return placement.hasRoles(part) || carries(placement, part);
  }

  private static boolean carries(Placement placement, Part part) {
    return placement.gateAt(part.name()).isPresent()
        || part.rules().stream()
            .anyMatch(rule ->
                rule.rule().kind() == Rule.Kind.NEXT || readsIncarnation(placement, part, rule));
  }

  private static boolean readsIncarnation(Placement placement, Part part, CheckedRule rule) {
    return rule.literals().stream()
        .flatMap(literal -> placement.relation(part.component(), literal.relation()).stream())
        .anyMatch(relation -> relation.kind() == Relation.Kind.INCARNATION);
  }
}
