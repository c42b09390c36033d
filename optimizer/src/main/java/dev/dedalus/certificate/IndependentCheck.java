package dev.dedalus.certificate;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import java.util.List;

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
    Placement next =
        view.placement().with(view.placement().generated(), halves.parts(List.of(), List.of()));
    return new VerifiedStep(next, halves.evidence());
  }
}
