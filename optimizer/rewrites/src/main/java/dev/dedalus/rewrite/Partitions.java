package dev.dedalus.rewrite;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.Violation;
import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;

/** The checks and the mechanism that the partitioning rewrites share. */
final class Partitions {
  private Partitions() {}

  /**
   * Refuses an invalid number of partitions, and rules that must run on a single node. Such a rule
   * reads {@code incarnation} or an unkeyed timer, or sends or retains facts without reading a
   * changing relation.
   */
  static void requirePartitionable(Placement placement, Part part, Step step)
      throws RefusedException {
    if (step.partitions() < 1 || step.partitions() > CanonicalBytes.SLOTS) {
      throw RefusedException.wrongStep(
          step,
          "the number of partitions must be 1 to "
              + CanonicalBytes.SLOTS
              + ", not "
              + step.partitions());
    }
    EdbRelations edb = EdbRelations.of(placement, part);
    for (CheckedRule rule : part.rules()) {
      String id = rule.id();
      if (edb.readsIncarnation(rule)) {
        throw RefusedException.of(
            step,
            Violation.ofHead(
                "S7", rule, id + " depends on `incarnation`, so it cannot be partitioned"));
      }
      for (BodyItem.Literal literal : edb.changing(rule)) {
        if (edb.isUnkeyedTimer(literal.relation())) {
          throw RefusedException.of(
              step, Violation.of("S10", rule, literal, id + " reads a timer, which has no key"));
        }
      }
      if (rule.rule().kind() != Rule.Kind.NOW && edb.changing(rule).isEmpty()) {
        throw RefusedException.of(
            step,
            Violation.ofHead(
                "pinned",
                rule,
                id + " reads only constant relations, so it must stay on one node"));
      }
    }
    if (placement.keyedGateTo(part.name()).isPresent()) {
      requireOwners(EdbRelations.ofPartitions(placement, part), part, step);
    }
  }

  /** Refuses a rule with which every partition behind a keyed gate would retain or send a row. */
  private static void requireOwners(EdbRelations edb, Part part, Step step)
      throws RefusedException {
    for (CheckedRule rule : part.rules()) {
      if (edb.isEdbRule(rule)
          ? rule.rule().kind() == Rule.Kind.NEXT
          : edb.changing(rule).isEmpty()) {
        String message =
            rule.id()
                + " reads only rows that the gate broadcasts, so every partition would run it:"
                + " move this rule too";
        throw RefusedException.of(step, Violation.ofHead("pinned", rule, message));
      }
    }
  }

  /** The placement with the part spread over the step's number of partitions. */
  static Placement of(Placement placement, Part part, Step step, Distribution distribution) {
    Part spread =
        new Part(part.name(), part.component(), part.rules(), step.partitions(), distribution);
    return placement.with(
        placement.generated(), WholePart.replaced(placement, part, List.of(spread)));
  }
}
