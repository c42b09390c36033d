package dev.dedalus.analysis;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that the parts at a gate recover to a state of the unsplit node, although the upstream
 * node commits a step before the downstream part applies its batch.
 *
 * <pre>
 * era(e)     :- begin(e).                 // upstream
 * vote(s, b) :+ vote(s, b), !old(b).      // downstream, durable
 * old(b)     :- vote(_, b), era(e), b &lt; e.
 * </pre>
 *
 * A crash could keep this era and lose the deletion of the old votes. The conditions and their
 * proofs are in docs/internals/gates.md#gates-with-a-wal.
 */
public final class GateRecovery {
  private static final String CONDITION = "keeps";

  private final Placement placement;
  private final Gate gate;
  private final GateDataflow flow;

  private GateRecovery(Placement placement, Gate gate) {
    this.placement = placement;
    this.gate = gate;
    this.flow = GateDataflow.of(placement, gate);
  }

  /** Returns the first violation of the conditions {@code keeps} and {@code batch}. */
  public static Optional<Violation> check(Placement placement, Gate gate) {
    if (gate.isJoint() || (!gate.isKeyed() && !isDurable(placement, gate))) {
      return Optional.empty();
    }
    GateRecovery recovery = new GateRecovery(placement, gate);
    return recovery
        .coneInput(recovery.flow.cone())
        .or(recovery::repair)
        .or(() -> BatchTermination.checkRules(placement, recovery.flow))
        .or(() -> BatchTermination.checkCycles(placement, recovery.flow))
        .or(recovery::growth);
  }

  private Optional<Violation> growth() {
    return flow.loggedChannels().isEmpty()
        ? Optional.empty()
        : BatchGrowth.check(placement, gate, flow);
  }

  /**
   * Returns a joint gate with its logged channels, and with enough guarded relations that its
   * pushed steps satisfy both conditions.
   */
  public static Gate guarded(Placement placement, Gate gate) {
    if (gate.pushed().isEmpty()) {
      return gate;
    }
    GateRecovery recovery = new GateRecovery(placement, gate);
    SortedSet<String> guarded = new TreeSet<>(gate.links().guarded());
    return guarded.addAll(recovery.unsafe())
        ? guarded(placement, gate.with(new Gate.Links(gate.links().up(), gate.pushed(), guarded)))
        : gate.with(gate.broadcast(), recovery.flow.loggedChannels());
  }

  /** Returns relations whose guarding removes a violation, or none if there is no violation. */
  private List<String> unsafe() {
    List<String> unreplayable =
        flow.replayed().stream()
            .filter(table -> coneInput(flow.coneOf(Set.of(table))).isPresent())
            .toList();
    if (!unreplayable.isEmpty()) {
      return unreplayable;
    }
    return BatchTermination.checkCycles(placement, flow)
        .map(cycle -> List.of(FirstStepRules.head(rule(cycle))))
        .or(() ->
            BatchTermination.checkRules(placement, flow)
                .or(this::growth)
                .map(costly -> changingInputs(rule(costly))))
        .orElse(List.of());
  }

  private CheckedRule rule(Violation violation) {
    return flow.reached().stream()
        .filter(rule -> rule.id().equals(violation.rule()))
        .findFirst()
        .orElseThrow();
  }

  private List<String> changingInputs(CheckedRule rule) {
    return rule.literals().stream()
        .map(BodyItem.Literal::relation)
        .filter(name ->
            gate.pushed().contains(name)
                || flow.reached().stream().map(FirstStepRules::head).anyMatch(name::equals))
        .toList();
  }

  /** Whether a part at a gate has durable relations. */
  public static boolean isDurable(Placement placement, Gate gate) {
    return Stream.of(gate.from(), gate.to())
        .anyMatch(part -> !KeptRelations.durable(placement, placement.part(part)).isEmpty());
  }

  private Optional<Violation> coneInput(List<CheckedRule> cone) {
    for (CheckedRule rule : cone) {
      for (BodyItem.Literal literal : rule.literals()) {
        Optional<String> fault = fault(literal.relation());
        if (fault.isPresent()) {
          String name = GeneratedNames.shown(literal.relation()).replace(gate.from() + "::", "");
          return Optional.of(
              Violation.of(
                  CONDITION,
                  rule,
                  literal,
                  "durable rows of \"%s\" depend on `%s`, which %s"
                      .formatted(gate.to(), name, fault.get())));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> fault(String relation) {
    if (flow.isEvent(relation)) {
      return Optional.of("this gate does not log; use keyed-decoupling")
          .filter(_ -> !gate.isKeyed());
    }
    if (gate.channels().contains(relation)) {
      return Optional.of("can have changed upstream when a crash loses a batch")
          .filter(_ -> !gate.isJoint());
    }
    return flow.isVolatile(relation)
            || (flow.isGuarded(relation) && flow.isDurable(relation))
            || flow.hasKind(relation, Relation.Kind.CLOCK)
            || flow.hasKind(relation, Relation.Kind.INCARNATION)
            || flow.hasKind(relation, Relation.Kind.SIGNAL)
        ? Optional.of("a crash changes, so a lost batch could not be repeated")
        : Optional.empty();
  }

  /** A repair changes the WAL of each process separately, which the gate would take for a loss. */
  private Optional<Violation> repair() {
    String name = placement.part(gate.to()).component();
    return gate.isLogged() && isRepaired(placement, name)
        ? Optional.of(
            new Violation(
                CONDITION,
                "",
                "",
                Span.NONE,
                "`recovers from peers by merging` changes the rows of `%s`, which a logged gate does not allow"
                    .formatted(name)))
        : Optional.empty();
  }

  /** Whether a merge replaces or clears the rows of a component outside its steps. */
  public static boolean isRepaired(Placement placement, String name) {
    return placement.program().component(name).merge().isPresent()
        || placement.program().components().stream()
            .flatMap(component -> component.merge().stream())
            .anyMatch(merge -> merge.cleared().equals(Optional.of(name)));
  }
}
