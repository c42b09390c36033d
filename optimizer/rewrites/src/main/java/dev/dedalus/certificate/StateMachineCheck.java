package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.SortedMap;

/**
 * Checks a state-machine decoupling (docs/internals/rewrites.md#state-machine-decoupling).
 *
 * <p>The remaining rules must read no relation that the moved rules derive. The halves must not
 * send the same relation, unless it answers a request. No timer may wait for rows of the moved
 * rules.
 *
 * <p>The result has a gate from the original part to the new part. It passes all arrivals, and all
 * relations of the remaining rules, that the moved rules read.
 */
final class StateMachineCheck implements StepCheck {
  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    halves.requireReadsNothing(halves.stays(), halves.moves());
    for (CheckedRule moved : halves.moves()) {
      if (moved.rule().kind() == Rule.Kind.AFTER) {
        throw UnprovenException.head(
            "S10", moved, moved.id() + " sets a timer on the rows of the moved rules");
      }
    }
    halves.requireOwnMessages();
    SortedMap<String, List<String>> evidence = halves.evidence();
    evidence.put("ordered", evidence.remove("redirected"));
    evidence.put("forwarded", List.copyOf(halves.forwarded()));
    GateSpan span = GateSpan.of(view, step, halves.into(), halves.redirected(), halves.forwarded());
    return new VerifiedStep(
        span.placement(
            view,
            halves.parts(span.sending(), span.receiving()),
            view.part().name(),
            halves.into(),
            Gate.Delivery.ORDERED),
        evidence);
  }
}
