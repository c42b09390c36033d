package dev.dedalus.certificate;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import java.util.List;

/**
 * Rejects a step on a part that uses a construct which the checker does not know. The checker knows
 * only desugared rules, in which {@code new} and messages with rows have become ordinary relations.
 */
final class KnownConstructs {
  private KnownConstructs() {}

  /**
   * Rejects a step that changes a part which reads the clock. No proof of the checker covers an
   * arrival that accompanies all others. The rules that use signals of the engine must stay as they
   * are, in their part.
   */
  static void requireClockReadersUnchanged(Placement before, Placement after, StatedStep step)
      throws UnprovenException {
    for (Part part : before.parts()) {
      if (!after.parts().contains(part)) {
        requireNoClock(before, part, step);
        if (!step.rewrite().equals("relay") && reads(before, part, Relation.Kind.SIGNAL)) {
          requireSignalRules(part, after);
        }
      }
    }
  }

  private static void requireSignalRules(Part before, Placement after) throws UnprovenException {
    List<CheckedRule> remaining =
        after.parts().stream()
            .filter(part -> part.name().equals(before.name()))
            .flatMap(part -> part.rules().stream())
            .toList();
    for (CheckedRule rule : before.rules()) {
      boolean usesSignal =
          rule.rule().head().relation().equals(Relation.BUDGET)
              || rule.literals().stream()
                  .anyMatch(one -> Relation.SIGNALS.contains(one.relation()));
      if (usesSignal && !remaining.contains(rule)) {
        throw UnprovenException.head(
            "clock", rule, "the step moves or changes " + rule.id() + ", which uses a signal");
      }
    }
  }

  static void requireNoClock(Placement placement, Part changed, StatedStep step)
      throws UnprovenException {
    if (step.rewrite().equals("role-decoupling") && !changed.reads(Relation.BUDGET)) {
      return; // Its own check covers the clock.
    }
    boolean coversClock =
        switch (step.rewrite()) {
          case "keyed-decoupling", AsymmetricCheck.JOINT -> true;
          case "co-hash-partitioning" -> placement.jointGateTo(changed.name()).isPresent();
          default -> false;
        };
    if (coversClock && !reads(placement, changed, Relation.Kind.SIGNAL)) {
      return; // Likewise.
    }
    // The proofs of these rewrites hold whichever inputs the remaining rules get in a tick.
    boolean toleratesSignals =
        switch (step.rewrite()) {
          case "relay" -> true;
          case "factoring",
              "naming",
              "mutually-independent-decoupling",
              "functional-decoupling",
              "monotone-decoupling" ->
              !changed.reads(Relation.BUDGET);
          default -> false;
        };
    if (toleratesSignals
        ? reads(placement, changed, Relation.Kind.CLOCK)
        : readsClock(placement, changed)) {
      throw UnprovenException.of(
          "clock", "the step changes part \"" + changed.name() + "\", which reads the clock");
    }
  }

  static boolean readsClock(Placement placement, Part part) {
    return reads(placement, part, Relation.Kind.CLOCK)
        || reads(placement, part, Relation.Kind.SIGNAL);
  }

  private static boolean reads(Placement placement, Part part, Relation.Kind kind) {
    return part.rules().stream()
        .flatMap(rule -> rule.literals().stream())
        .flatMap(literal -> placement.relation(part.component(), literal.relation()).stream())
        .anyMatch(relation -> relation.kind() == kind);
  }

  static void require(PartView view) throws UnprovenException {
    for (CheckedRule rule : view.part().rules()) {
      boolean known =
          switch (rule.rule().kind()) {
            case NOW, NEXT, SEND, FORGET, AFTER -> rule.rule().head().rows().isEmpty();
          };
      if (!known
          || rule.literals().stream().anyMatch(one -> one.fresh() || !one.rows().isEmpty())) {
        throw UnprovenException.head(
            "construct",
            rule,
            rule.id() + " uses a construct that the certificate checker does not support");
      }
    }
  }
}
