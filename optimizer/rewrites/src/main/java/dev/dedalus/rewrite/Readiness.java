package dev.dedalus.rewrite;

import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a step preserves the readiness relation of {@code component c ready r}. Exactly one
 * part must derive the relation, and that part must be a single node, so that it has all facts from
 * which the relation follows.
 *
 * <p>The runtime reads this relation, and no rule needs to. The other preconditions consider only
 * what rules read, so they do not protect it.
 */
final class Readiness {
  private static final String CONDITION = "ready";

  private Readiness() {}

  /**
   * Says why nodes could become ready at a different time than in the unoptimized program. The
   * result is empty if they cannot.
   */
  static Optional<Violation> check(Placement after) {
    return after.program().components().stream()
        .flatMap(component ->
            component.ready().stream()
                .flatMap(relation -> check(after, component, relation).stream()))
        .findFirst();
  }

  private static Optional<Violation> check(Placement after, Component component, String relation) {
    List<Part> saying =
        after.partsOf(component.name()).stream()
            .filter(part -> after.readiness(part).isPresent())
            .toList();
    if (saying.isEmpty()) {
      return Optional.of(
          new Violation(
              CONDITION,
              "",
              relation,
              Span.NONE,
              "`"
                  + component.name()
                  + "` uses this relation as its readiness condition,"
                  + " and no part would derive it"));
    }
    if (saying.size() > 1) {
      return Optional.of(
          violation(
              saying.getLast(),
              relation,
              "several parts would derive it, each from incomplete data"));
    }
    Part part = saying.getFirst();
    return part.partitions() == 1 && part.distribution() instanceof Distribution.Single
        ? Optional.empty()
        : Optional.of(
            violation(part, relation, "each partition would derive it from its own rows only"));
  }

  /**
   * Refuses to move a rule of the readiness relation into a functional part. Forwarded facts are
   * present there for only one tick, and readiness is checked at the end of a step.
   *
   * @param moves the rules of the new part
   */
  static void requireNotPassedOn(Split split, Step step, List<CheckedRule> moves)
      throws RefusedException {
    Optional<String> ready =
        split.placement().program().component(split.part().component()).ready();
    for (CheckedRule rule : moves) {
      if (ready.isPresent() && rule.rule().head().relation().equals(ready.get())) {
        throw RefusedException.of(
            step,
            Violation.ofHead(
                CONDITION,
                rule,
                rule.id()
                    + " derives the readiness condition, which is checked at the end of a step,"
                    + " when forwarded facts are no longer present"));
      }
    }
  }

  private static Violation violation(Part part, String relation, String why) {
    CheckedRule rule =
        part.rules().stream()
            .filter(candidate -> candidate.rule().head().relation().equals(relation))
            .findFirst()
            .orElseThrow();
    return Violation.ofHead(
        CONDITION,
        rule,
        "`" + part.component() + "` uses this relation as its readiness condition, and " + why);
  }
}
