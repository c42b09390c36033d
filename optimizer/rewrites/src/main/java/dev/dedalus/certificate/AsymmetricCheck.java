package dev.dedalus.certificate;

import dev.dedalus.certificate.gates.GateCheck;
import dev.dedalus.certificate.roles.ForeignStep;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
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
  static final String JOINT = "joint-decoupling";

  private static final String INCARNATION = "incarnation";

  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    halves.requireReadsNothing(halves.moves(), halves.stays());
    requireOwnTimers(halves, Set.of());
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

  /** Checks the variant with a keyed gate (docs/internals/gates.md#keyed-decoupling). */
  static VerifiedStep checkKeyed(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    Set<String> shared = requireKeyedHalves(halves);
    if (!halves.read(halves.stays(), name -> view.is(name, Relation.Kind.CLOCK)).isEmpty()) {
      throw UnprovenException.of("clock", "the remaining rules read the clock");
    }
    if (shared.isEmpty() && halves.returned().isEmpty()) {
      throw UnprovenException.of("step", "the remaining rules read nothing from the moved rules");
    }
    return keyed(halves, step, shared, Gate.Delivery.KEYED);
  }

  /** Checks the halves at a keyed or joint gate, and returns the arrivals that pass it. */
  private static Set<String> requireKeyedHalves(Halves halves) throws UnprovenException {
    halves.requireReadsNothing(halves.moves(), halves.stays());
    Set<String> periodic = halves.read(halves.stays(), halves.view()::isUnkeyedTimer);
    periodic.remove(Relation.STOPPING);
    requireOwnTimers(halves, periodic);
    halves.requireOwnMessages();
    Set<String> shared = halves.shared();
    shared.addAll(periodic);
    return shared;
  }

  /** Builds a keyed or joint gate, through which nothing may pass because of the clock alone. */
  private static VerifiedStep keyed(
      Halves halves, StatedStep step, Set<String> shared, Gate.Delivery delivery)
      throws UnprovenException {
    PartView view = halves.view();
    Set<String> derived = halves.returned();
    GateSpan span = GateSpan.of(view, step, halves.into(), shared, derived);
    Placement gated =
        span.placement(
            view,
            halves.parts(span.receiving(), span.sending()),
            halves.into(),
            view.part().name(),
            delivery);
    List<Gate> gates = new ArrayList<>(gated.gates());
    Gate gate = classified(gated, gates.removeLast(), span, step);
    gates.add(gate);
    List<CheckedRule> timed =
        ForeignStep.effects(gated, gated.part(halves.into()), Set.of(Relation.CLOCK));
    if (!timed.isEmpty()) {
      throw UnprovenException.head(
          "clock", timed.getFirst(), "the clock shows the steps of the remaining rules");
    }
    SortedMap<String, List<String>> evidence = halves.evidence();
    evidence.put("shared", List.copyOf(shared));
    evidence.put("forwarded", List.copyOf(derived));
    evidence.put("broadcast", List.copyOf(gate.broadcast()));
    if (!gate.isJoint()) {
      evidence.put("logged", List.copyOf(gate.logged()));
    }
    return new VerifiedStep(gated.withGates(gates), evidence);
  }

  /** Returns a keyed gate with its broadcast and logged channels. */
  private static Gate classified(Placement gated, Gate gate, GateSpan span, StatedStep step)
      throws UnprovenException {
    GateCheck check = new GateCheck(gated, gate);
    SortedSet<String> broadcast = check.tables();
    span.channels().values().stream()
        .filter(channel -> channel.arity() == 0)
        .forEach(channel -> broadcast.add(channel.name()));
    for (Map.Entry<String, List<String>> key : step.keys().entrySet()) {
      String channel = gate.from() + "::" + key.getKey();
      if (!gate.channels().contains(channel) || !key.getValue().isEmpty()) {
        throw UnprovenException.of(
            "step", "the step may only give empty keys, and only to forwarded relations");
      }
      broadcast.add(channel);
    }
    return gate.with(broadcast, gate.isJoint() ? new TreeSet<>() : check.logged());
  }

  /**
   * Requires that the remaining rules read no timer of the moved rules, and that none of their
   * timers waits for rows of the moved rules (S10).
   *
   * @param forwarded the timers that the gate forwards, which are exempt
   */
  private static void requireOwnTimers(Halves halves, Set<String> forwarded)
      throws UnprovenException {
    PartView view = halves.view();
    Set<String> ofMoves = new TreeSet<>();
    for (CheckedRule rule : halves.moves()) {
      ofMoves.add(rule.rule().head().relation());
      view.changing(rule).stream().map(BodyItem.Literal::relation).forEach(ofMoves::add);
    }
    ofMoves.removeAll(forwarded);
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

  /**
   * Checks a joint decoupling (docs/internals/joint-steps.md#precondition). The halves are those of
   * a keyed gate. The clock alone must have no effect, and {@code incarnation} is the only relation
   * that may tell the starts of a process apart.
   */
  static VerifiedStep checkJoint(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    if (halves.stays().isEmpty()) {
      throw UnprovenException.of("step", "no rule remains");
    }
    Set<String> shared = requireKeyedHalves(halves);
    Set<String> redirected = halves.read(halves.stays(), view::isArrival);
    redirected.retainAll(step.keys().keySet());
    redirected.remove(Relation.STOPPING);
    halves.stays().forEach(rule -> redirected.remove(rule.rule().head().relation()));
    shared.addAll(redirected);
    shared.removeIf(name -> view.is(name, Relation.Kind.CLOCK));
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
    return keyed(halves, step, shared, Gate.Delivery.JOINT);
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
