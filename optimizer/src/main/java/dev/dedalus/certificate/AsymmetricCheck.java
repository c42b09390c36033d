package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Checks an asymmetric decoupling (docs/internals/rewrites.md#asymmetric-decoupling).
 *
 * <p>The moved rules must read no relation that the remaining rules derive, and the remaining rules
 * must read something from the moved rules. The halves must not send the same relation, unless it
 * answers a request. Each timer must belong to one half.
 *
 * <p>The result has an acknowledged gate from the new part to the original part. It passes the
 * arrivals that both halves read, and the moved relations that the remaining rules read.
 */
final class AsymmetricCheck implements StepCheck {
  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    halves.requireReadsNothing(halves.moves(), halves.stays());
    requireOwnTimers(halves);
    halves.requireOwnMessages();
    Set<String> shared = halves.shared();
    Set<String> derived = halves.returned();
    if (shared.isEmpty() && derived.isEmpty()) {
      throw UnprovenException.of("step", "the remaining rules read nothing from the moved rules");
    }
    SortedMap<String, List<String>> evidence = halves.evidence();
    evidence.put("shared", List.copyOf(shared));
    evidence.put("forwarded", List.copyOf(derived));
    GateSpan span = GateSpan.of(view, step, halves.into(), shared, derived);
    return new VerifiedStep(
        span.placement(
            view,
            halves.parts(span.receiving(), span.sending()),
            halves.into(),
            view.part().name(),
            Gate.Delivery.ACKNOWLEDGED),
        evidence);
  }

  /**
   * Requires that the remaining rules read no timer of the moved rules, and that none of their
   * timers waits for rows of the moved rules (S10).
   */
  private static void requireOwnTimers(Halves halves) throws UnprovenException {
    PartView view = halves.view();
    Set<String> ofMoves = new TreeSet<>();
    for (CheckedRule rule : halves.moves()) {
      ofMoves.add(rule.rule().head().relation());
      view.changing(rule).stream().map(BodyItem.Literal::relation).forEach(ofMoves::add);
    }
    for (CheckedRule rule : halves.stays()) {
      boolean waits = rule.rule().kind() == Rule.Kind.AFTER;
      for (BodyItem.Literal literal : view.changing(rule)) {
        if ((waits || view.is(literal.relation(), Relation.Kind.TIMER))
            && ofMoves.contains(literal.relation())) {
          throw UnprovenException.literal(
              "S10", literal, rule.id() + " reads a timer of the moved rules");
        }
      }
    }
  }
}
