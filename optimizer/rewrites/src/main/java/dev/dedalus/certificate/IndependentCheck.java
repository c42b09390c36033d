package dev.dedalus.certificate;

import dev.dedalus.certificate.roles.ForeignStep;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * Checks a mutually independent decoupling
 * (docs/internals/rewrites.md#mutually-independent-decoupling). Each half must be independent of
 * the other. The halves must not both be able to send the same relation in a step without arrivals,
 * because the unoptimized node would send such a message only once (S1).
 */
final class IndependentCheck implements StepCheck {
  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    halves.requireIndependence(halves.stays(), halves.moves());
    halves.requireIndependence(halves.moves(), halves.stays());
    return new VerifiedStep(separated(view, halves), halves.evidence());
  }

  /**
   * Checks the variant whose halves may exchange messages
   * (docs/internals/rewrites.md#role-decoupling).
   */
  static VerifiedStep checkRoles(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    Set<String> timers = halves.shared();
    timers.removeIf(name -> !view.isUnkeyedTimer(name) || name.equals(Relation.STOPPING));
    halves.requireOnlyChannels(timers);
    Placement next = separated(view, halves).withRolesIn(view.part().component());
    for (CheckedRule rule : ForeignStep.effects(view.placement(), view.part(), timers)) {
      if (rule.rule().kind() != Rule.Kind.SEND && rule.rule().kind() != Rule.Kind.FORGET) {
        throw UnprovenException.head("S10", rule, "a timer of both roles changes the state");
      }
    }
    List<CheckedRule> timed =
        ForeignStep.effects(view.placement(), view.part(), Set.of(Relation.CLOCK));
    if (!timed.isEmpty()) {
      throw UnprovenException.head(
          "clock", timed.getFirst(), "the clock shows the steps of the other role");
    }
    SortedMap<String, List<String>> evidence = halves.evidence();
    evidence.put("shared", List.copyOf(timers));
    return new VerifiedStep(next, evidence);
  }

  private static Placement separated(PartView view, Halves halves) throws UnprovenException {
    StartingFacts starting = new StartingFacts(view);
    for (CheckedRule moved : halves.moves()) {
      for (CheckedRule staying : halves.stays()) {
        if (moved.rule().head().relation().equals(staying.rule().head().relation())
            && starting.mayFire(moved)
            && starting.mayFire(staying)) {
          throw UnprovenException.head(
              "S1",
              moved,
              moved.id()
                  + " and "
                  + staying.id()
                  + " may both send this message in the first tick");
        }
      }
    }
    return view.placement().with(view.placement().generated(), halves.parts(List.of(), List.of()));
  }
}
