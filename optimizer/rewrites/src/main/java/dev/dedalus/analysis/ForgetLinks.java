package dev.dedalus.analysis;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.StandingRelations;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that forgetting a row cannot change a link at a gate with links up. Each process forgets
 * alone, after the step that the processes have run together.
 */
public final class ForgetLinks {
  private ForgetLinks() {}

  /** Returns a rule that sends on a link, and whose result a forgotten row could change. */
  public static Optional<Violation> check(Placement placement, Gate gate) {
    if (!gate.hasLinksUp()) {
      return Optional.empty();
    }
    StandingRelations standing = StandingRelations.of(placement, gate, Set.of());
    return check(placement.part(gate.from()), gate, standing.upstream())
        .or(() -> check(placement.part(gate.to()), gate, standing.downstream()));
  }

  private static Optional<Violation> check(Part part, Gate gate, Set<String> standing) {
    Set<String> populated = new HashSet<>(standing);
    List<CheckedRule> live =
        GateDataflow.closure(
            part.rules(),
            populated,
            rule -> populated.containsAll(rule.positiveRelations()),
            FirstStepRules::derives);
    Set<String> changed = new HashSet<>();
    part.rules().stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.FORGET)
        .forEach(rule -> changed.add(FirstStepRules.head(rule)));
    return GateDataflow.closure(
            live, changed, rule -> changed.stream().anyMatch(rule::reads), FirstStepRules::derives)
        .stream()
        .filter(rule -> gate.carries(FirstStepRules.head(rule)))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                "links",
                rule,
                "`forget` could change the rows that " + rule.id() + " passes through the gate"));
  }
}
