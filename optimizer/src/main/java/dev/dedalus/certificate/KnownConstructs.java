package dev.dedalus.certificate;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;

/**
 * Rejects a step on a part that uses a construct which the checker does not know. The checker knows
 * only desugared rules, in which {@code new} and messages with rows have become ordinary relations.
 */
final class KnownConstructs {
  private KnownConstructs() {}

  /**
   * Rejects a step that changes a part which reads the clock. No proof of the checker covers an
   * arrival that accompanies all others. The signals of the engine count as a clock.
   */
  static void requireClockReadersUnchanged(Placement before, Placement after, StatedStep step)
      throws UnprovenException {
    for (Part part : before.parts()) {
      if (!after.parts().contains(part)) {
        requireNoClock(before, part, step);
      }
    }
  }

  static void requireNoClock(Placement placement, Part changed, StatedStep step)
      throws UnprovenException {
    // A relay only delays requests, and signals can come in any tick anyway.
    if (step.rewrite().equals("relay")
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
