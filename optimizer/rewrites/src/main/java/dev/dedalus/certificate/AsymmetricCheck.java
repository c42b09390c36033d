package dev.dedalus.certificate;

import dev.dedalus.certificate.gates.DividedRules;
import dev.dedalus.certificate.gates.GateCheck;
import dev.dedalus.certificate.gates.LinkCheck;
import dev.dedalus.certificate.gates.LinkException;
import dev.dedalus.certificate.roles.ForeignStep;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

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
  private static final String GUARDED = "guarded";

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
    halves.requireReadsNothing(halves.moves(), halves.stays());
    requireOwnTimers(halves, periodicTimers(halves));
    halves.requireOwnMessages();
    Set<String> shared = halves.shared();
    shared.addAll(periodicTimers(halves));
    if (!halves.read(halves.stays(), name -> view.is(name, Relation.Kind.CLOCK)).isEmpty()) {
      throw UnprovenException.of("clock", "the remaining rules read the clock");
    }
    if (shared.isEmpty() && halves.returned().isEmpty()) {
      throw UnprovenException.of("step", "the remaining rules read nothing from the moved rules");
    }
    Placement gated = gated(halves, step, shared, Gate.Delivery.KEYED, 0);
    List<CheckedRule> timed =
        ForeignStep.effects(gated, gated.part(halves.into()), Set.of(Relation.CLOCK));
    if (!timed.isEmpty()) {
      throw UnprovenException.head(
          "clock", timed.getFirst(), "the clock shows the steps of the remaining rules");
    }
    return verified(
        halves, halves.returned(), shared, gated, classified(gated, gated.gates().getLast(), step));
  }

  private static Set<String> periodicTimers(Halves halves) {
    Set<String> periodic = halves.read(halves.stays(), halves.view()::isUnkeyedTimer);
    periodic.remove(Relation.STOPPING);
    return periodic;
  }

  /** Adds a keyed or joint gate that has only its channels. */
  private static Placement gated(
      Halves halves, StatedStep step, Set<String> shared, Gate.Delivery delivery, int generated)
      throws UnprovenException {
    PartView view = halves.view();
    GateSpan span = GateSpan.of(view, step, halves.into(), shared, halves.returned(), generated);
    return span.placement(
        view,
        halves.parts(span.receiving(), span.sending()),
        halves.into(),
        view.part().name(),
        delivery);
  }

  private static VerifiedStep verified(
      Halves written, Set<String> forwarded, Set<String> shared, Placement gated, Gate gate) {
    SortedMap<String, List<String>> evidence = written.evidence();
    evidence.put("shared", List.copyOf(shared));
    evidence.put("forwarded", List.copyOf(forwarded));
    evidence.put("broadcast", List.copyOf(gate.broadcast()));
    if (!gate.isJoint() || gate.isLogged()) {
      evidence.put("logged", List.copyOf(gate.logged()));
    }
    if (!gate.links().guarded().isEmpty()) {
      evidence.put(GUARDED, List.copyOf(gate.links().guarded()));
    }
    List<Gate> gates = new ArrayList<>(gated.gates());
    gates.set(gates.size() - 1, gate);
    return new VerifiedStep(gated.withGates(gates), evidence);
  }

  /** Returns a keyed or joint gate with its broadcast and logged channels. */
  private static Gate classified(Placement gated, Gate gate, StatedStep step)
      throws UnprovenException {
    GateCheck check = new GateCheck(gated, gate);
    SortedSet<String> broadcast = check.tables();
    Set<String> routed = channels(gate, step.linked("routed"));
    if (!broadcast.containsAll(routed)
        || !gate.channels().containsAll(gate.pushed())
        || (gate.isJoint() && !Collections.disjoint(gate.pushed(), broadcast))) {
      throw UnprovenException.of("step", "the step may only push events, and only route tables");
    }
    gated.generated().values().stream()
        .filter(channel -> channel.arity() == 0 && gate.channels().contains(channel.name()))
        .forEach(channel -> broadcast.add(channel.name()));
    for (Map.Entry<String, List<String>> key : step.keys().entrySet()) {
      String channel = gate.from() + "::" + key.getKey();
      if (!gate.channels().contains(channel) || !key.getValue().isEmpty()) {
        throw UnprovenException.of(
            "step", "the step may only give empty keys, and only to forwarded relations");
      }
      broadcast.add(channel);
    }
    broadcast.removeAll(routed);
    return gate.with(broadcast, gate.pushed().isEmpty() ? new TreeSet<>() : check.logged());
  }

  private static SortedSet<String> channels(Gate gate, List<String> relations) {
    SortedSet<String> channels = new TreeSet<>();
    relations.forEach(name -> channels.add(gate.from() + "::" + name));
    return channels;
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
   * Checks a joint decoupling (docs/internals/joint-steps.md#precondition). It takes the guarded
   * relations from the evidence, and {@link GateCheck} then verifies that they suffice.
   */
  static VerifiedStep checkJoint(PartView view, StatedStep step) throws UnprovenException {
    Halves written = Halves.of(view, step);
    requireOwnRows(view);
    requireForeignStepsAreQuiet(view);
    try {
      DividedRules rules = divided(written, step);
      Set<String> crossing = halves(written, rules).forwarded();
      for (String relation : crossing) {
        rules.link(relation);
      }
      Halves halves = halves(written, rules);
      if (halves.stays().isEmpty()) {
        throw UnprovenException.of("step", "no rule remains");
      }
      halves.requireOwnMessages();
      crossing.addAll(halves.returned());
      requireNoClockView(view, step, crossing);
      Set<String> shared = jointInputs(halves, step);
      Placement gated = gated(halves, step, shared, Gate.Delivery.JOINT, rules.count());
      Gate plain = gated.gates().getLast();
      Gate gate =
          classified(
              gated,
              plain.with(
                  new Gate.Links(
                      rules.up(),
                      channels(plain, step.linked("pushed")),
                      new TreeSet<>(step.claimed(GUARDED)))),
              step);
      new LinkCheck(gated, gate).require();
      return verified(written, halves.returned(), shared, gated, gate);
    } catch (LinkException unproven) {
      throw UnprovenException.of(unproven.condition(), String.valueOf(unproven.getMessage()));
    }
  }

  private static DividedRules divided(Halves written, StatedStep step)
      throws UnprovenException, LinkException {
    PartView view = written.view();
    DividedRules rules =
        new DividedRules(
            view.placement(),
            view.part(),
            written.into(),
            step.number(),
            written.moves().stream().map(CheckedRule::id).collect(Collectors.toSet()));
    Set<String> seen = new HashSet<>();
    for (String id : step.linked("divided")) {
      CheckedRule rule =
          view.rules().stream()
              .filter(one -> one.id().equals(id) && !one.implied() && one.rule().kind().isWritten())
              .findFirst()
              .filter(_ -> seen.add(id))
              .orElseThrow(() -> UnprovenException.of("step", "the step cannot divide " + id));
      rules.divide(rule, seen.size());
    }
    return rules;
  }

  private static Halves halves(Halves written, DividedRules rules) {
    Placement placement = rules.placement();
    PartView view = new PartView(placement, placement.part(written.view().part().name()));
    return new Halves(
        view,
        written.into(),
        view.rules().stream().filter(rule -> !rules.isCentral(rule)).toList(),
        view.rules().stream().filter(rules::isCentral).toList());
  }

  /** The arrivals that pass a joint gate, and the incarnation if the partitions read it. */
  private static Set<String> jointInputs(Halves halves, StatedStep step) {
    PartView view = halves.view();
    Set<String> inputs = halves.read(halves.stays(), view::isArrival);
    inputs.retainAll(step.keys().keySet());
    inputs.remove(Relation.STOPPING);
    halves.stays().forEach(rule -> inputs.remove(rule.rule().head().relation()));
    inputs.addAll(halves.shared());
    inputs.addAll(periodicTimers(halves));
    inputs.removeIf(name -> view.is(name, Relation.Kind.CLOCK));
    if (view.firstWithIncarnation(halves.stays()).isPresent()) {
      inputs.add(INCARNATION);
    }
    return inputs;
  }

  /**
   * The clock alone must have no effect, and {@code incarnation} is the only relation that may tell
   * the starts of a process apart.
   */
  private static void requireForeignStepsAreQuiet(PartView view) throws UnprovenException {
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
  }

  private static void requireNoClockView(PartView view, StatedStep step, Set<String> crossing)
      throws UnprovenException {
    Set<String> views = ForeignStep.affected(view.placement(), view.part(), Set.of(Relation.CLOCK));
    for (CheckedRule rule : view.rules()) {
      String head = rule.rule().head().relation();
      if (views.contains(head)
          && (crossing.contains(head) || step.linked("divided").contains(rule.id()))) {
        throw UnprovenException.head("clock", rule, "a view of the clock passes the gate");
      }
    }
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
