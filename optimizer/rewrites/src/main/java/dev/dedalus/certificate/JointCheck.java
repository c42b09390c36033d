package dev.dedalus.certificate;

import dev.dedalus.certificate.roles.ForeignStep;
import dev.dedalus.placement.Gate;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import java.util.List;
import java.util.Set;

/**
 * Checks a joint decoupling (docs/internals/joint-steps.md#precondition). The halves are those of a
 * keyed gate. The clock alone must have no effect, and {@code incarnation} is the only relation
 * that may tell the starts of a process apart.
 */
final class JointCheck implements StepCheck {
  static final String REWRITE = "joint-decoupling";

  private static final String INCARNATION = "incarnation";

  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    if (halves.stays().isEmpty()) {
      throw UnprovenException.of("step", "no rule remains");
    }
    Set<String> shared = AsymmetricCheck.requireKeyedHalves(halves);
    Set<String> redirected = halves.read(halves.stays(), view::isArrival);
    redirected.retainAll(step.keys().keySet());
    redirected.remove(Relation.STOPPING);
    halves.stays().forEach(rule -> redirected.remove(rule.rule().head().relation()));
    shared.addAll(redirected);
    requireOwnRows(view);
    for (CheckedRule rule : view.part().rules()) {
      for (BodyItem.Literal literal : rule.literals()) {
        if (view.is(literal.relation(), Relation.Kind.INCARNATION)
            && !literal.relation().equals(INCARNATION)) {
          throw UnprovenException.literal(
              "S7", literal, rule.id() + " reads how a process started");
        }
      }
    }
    List<CheckedRule> timed =
        ForeignStep.effects(view.placement(), view.part(), Set.of(Relation.CLOCK));
    if (!timed.isEmpty()) {
      throw UnprovenException.head(
          "clock", timed.getFirst(), "the clock shows the steps of other partitions");
    }
    if (view.firstWithIncarnation(halves.stays()).isPresent()) {
      shared.add(INCARNATION);
    }
    return AsymmetricCheck.keyed(halves, step, shared, Gate.Delivery.JOINT);
  }

  /** Requires that only steps change the durable rows of the component. */
  private static void requireOwnRows(PartView view) throws UnprovenException {
    String name = view.part().component();
    for (Component other : view.placement().program().components()) {
      boolean replaces =
          other.name().equals(name)
              ? other.recoversFromPeers() || other.merge().isPresent()
              : other.merge().flatMap(merge -> merge.cleared()).filter(name::equals).isPresent();
      if (replaces) {
        throw UnprovenException.of("keeps", "a recovery from peers replaces the rows of " + name);
      }
    }
  }
}
