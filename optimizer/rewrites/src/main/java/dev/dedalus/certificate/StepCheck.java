package dev.dedalus.certificate;

import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import java.util.List;
import java.util.Set;

/** Checks the steps of one rewrite. */
interface StepCheck {
  /**
   * Checks every condition of a step, and applies it.
   *
   * @param view the part that the step changes, which is not partitioned
   * @return the resulting placement and the expected evidence
   * @throws UnprovenException for the first condition that does not hold
   */
  VerifiedStep check(PartView view, StatedStep step) throws UnprovenException;

  /** Returns the check for the rewrite with the given name. */
  static StepCheck of(String rewrite) throws UnprovenException {
    return switch (rewrite) {
      case "relay" -> new RelayCheck();
      case "factoring" -> new FactoringCheck();
      case "naming" -> new NamingCheck();
      case "sharing" -> new SharingCheck();
      case "projection" -> new ProjectionCheck();
      case "splitting" -> new SplittingCheck();
      case "inlining" -> new InliningCheck();
      case "mutually-independent-decoupling" -> new IndependentCheck();
      case "role-decoupling" -> IndependentCheck::checkRoles;
      case "functional-decoupling" -> new FunctionalCheck();
      case "monotone-decoupling" -> new MonotoneCheck();
      case "both-monotone-decoupling" -> new BothMonotoneCheck();
      case "state-machine-decoupling" -> new StateMachineCheck();
      case "asymmetric-decoupling" -> new AsymmetricCheck();
      case "keyed-decoupling" -> AsymmetricCheck::checkKeyed;
      case AsymmetricCheck.JOINT -> AsymmetricCheck::checkJoint;
      case "co-hash-partitioning" -> new KeyCheck();
      case "watermark-partitioning" -> KeyCheck::withWatermarks;
      case "partial-partitioning" -> new PartialCheck();
      case "any-partitioning" -> new StatelessCheck();
      default -> throw UnprovenException.of("step", "there is no rewrite \"" + rewrite + "\"");
    };
  }

  /**
   * Returns the rules that a step names, in the order of the part. The part must have all of them,
   * and there must be at least {@code least}.
   */
  static List<CheckedRule> named(PartView view, StatedStep step, int least)
      throws UnprovenException {
    Set<String> ids = Set.copyOf(step.rules());
    List<CheckedRule> named =
        view.part().rules().stream()
            .filter(rule -> !rule.implied() && ids.contains(rule.id()))
            .toList();
    if (named.size() < least || named.size() != ids.size()) {
      throw UnprovenException.of(
          "step",
          "\""
              + step.component()
              + "\" lacks a rule that the step names, or the step names fewer than "
              + least);
    }
    return named;
  }

  /** Requires that a part which a step also changes is neither partitioned nor at a gate. */
  static void requireWhole(PartView view, Part part) throws UnprovenException {
    if (part.partitions() != 1
        || !(part.distribution() instanceof Distribution.Single)
        || view.placement().gateAt(part.name()).isPresent()) {
      throw UnprovenException.of("step", "\"" + part.name() + "\" is partitioned or has a gate");
    }
  }

  /** Returns the placement with one more relation, and with the part of the same name replaced. */
  static Placement replace(PartView view, Part by, Relation added) {
    return view.placement().with(added, parts(view, by));
  }

  private static List<Part> parts(PartView view, Part by) {
    return view.placement().parts().stream()
        .map(part -> part.name().equals(by.name()) ? by : part)
        .toList();
  }

  /** Returns the placement with the part of the same name replaced. */
  static Placement replace(PartView view, Part by) {
    return view.placement().with(view.placement().generated(), parts(view, by));
  }
}
