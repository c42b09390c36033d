package dev.dedalus.certificate;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;

/** The conditions and the mechanism that the partitioning rewrites share. */
final class PartitionConditions {
  private PartitionConditions() {}

  /**
   * Requires a valid number of partitions, and that no rule must run on a single node. Such a rule
   * reads {@code incarnation} or an unkeyed timer, or sends or retains facts without reading a
   * changing relation.
   */
  static void require(PartView view, StatedStep step) throws UnprovenException {
    if (step.partitions() < 1 || step.partitions() > CanonicalBytes.SLOTS) {
      throw UnprovenException.of(
          "step", "the step must create 1 to " + CanonicalBytes.SLOTS + " partitions");
    }
    for (CheckedRule rule : view.part().rules()) {
      view.requireNoIncarnation(List.of(rule));
      for (BodyItem.Literal literal : rule.literals()) {
        if (view.isUnkeyedTimer(literal.relation())) {
          throw UnprovenException.literal("S10", literal, rule.id() + " reads a timer");
        }
      }
      if (!view.isConstant(rule)) {
        view.requireUnpinned(List.of(rule));
      }
    }
    if (view.placement().keyedGateTo(view.part().name()).isPresent()) {
      for (CheckedRule rule : view.part().rules()) {
        boolean isView = view.isConstant(rule) && rule.rule().kind() == Rule.Kind.NOW;
        if (!isView && view.changing(rule).isEmpty()) {
          throw UnprovenException.head("pinned", rule, rule.id() + " reads only broadcast rows");
        }
      }
    }
  }

  /** Returns the part with the step's number of partitions and the given distribution. */
  static Part spread(PartView view, StatedStep step, Distribution distribution) {
    Part part = view.part();
    return new Part(part.name(), part.component(), part.rules(), step.partitions(), distribution);
  }
}
