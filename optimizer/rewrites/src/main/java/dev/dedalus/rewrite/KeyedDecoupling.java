package dev.dedalus.rewrite;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.GateDataflow;
import dev.dedalus.analysis.GateRecovery;
import dev.dedalus.analysis.Independence;
import dev.dedalus.analysis.SharedInputs;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.StandingRelations;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Moves rules that do not depend on the other rules before a keyed {@link Gate}, so that the other
 * rules can be partitioned. The moved rules become a sequencer, and the partitions its proxy
 * leaders.
 *
 * <pre>
 * before: leader                             after: sequencer
 *           begin(n + 1, c) :- go(c), last(n).        begin(n + 1, c) :- go(c), last(n).
 *           last(s) :+ begin(s, _).                   last(s) :+ begin(s, _).
 *           open(s, c) :- begin(s, c).                sequencer::begin@me(x1, x2) :~ begin(x1, x2),
 *           done@c(s) :~ vote(s), open(s, c).                                        self(me).
 *
 *                                                   leader, behind the gate
 *                                                     begin(x1, x2) :- sequencer::begin(x1, x2).
 *                                                     open(s, c) :- begin(s, c).
 *                                                     done@c(s) :~ vote(s), open(s, c).
 * </pre>
 *
 * Unlike in {@link AsymmetricDecoupling}, the upstream half U does not wait for the downstream half
 * D. Instead, D takes its own arrivals only after a barrier, at which it has applied every step
 * that U had taken when they arrived.
 *
 * <p>The precondition and the proof are in docs/internals/gates.md#keyed-decoupling. The catalogue
 * checks the conditions that all gates share ({@link GateRecovery}).
 */
final class KeyedDecoupling implements Rewrite.GatedDecoupling {
  static final String NAME = "keyed-decoupling";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      require(step, halves(split).or(() -> downstreamClock(split)));
      if (arrivals(split).isEmpty() && split.returned().isEmpty()) {
        throw RefusedException.wrongStep(
            step,
            "the remaining rules read nothing from the moved rules: use a decoupling without a gate");
      }
      requireBroadcasts(split, step, arrivals(split));
      return evidence(split, step);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  private static Optional<Violation> halves(Split split) {
    return Independence.dependence(split.moves(), split.stays(), split.edb())
        .or(() -> AsymmetricDecoupling.timerOfBoth(split, periodicTimers(split)))
        .or(() -> SharedMessage.of(split));
  }

  /** Checks the upstream node's use of the clock, and returns the claims. */
  private static Verdict evidence(Split split, Step step) {
    // The number only names the generated rules.
    Placement after = gated(split, step, Integer.MAX_VALUE);
    Gate gate = after.gates().getLast();
    Optional<Violation> clock =
        SharedInputs.checkClock(EdbRelations.of(after, after.part(gate.from())));
    return clock.isPresent()
        ? GeneratedRuleNames.replace(RefusedException.of(step, clock.get()).refusal(), after)
        : new Evidence(claims(split, split, arrivals(split), gate));
  }

  /**
   * Returns the claims of a keyed or joint gate.
   *
   * @param written the halves before any rule was generated
   * @param inputs the relations that pass the gate although no rule derives them
   */
  static SequencedMap<String, List<String>> claims(
      Split written, Split split, Set<String> inputs, Gate gate) {
    SequencedMap<String, List<String>> claims = written.claims();
    claims.put("shared", List.copyOf(inputs));
    claims.put("forwarded", List.copyOf(split.returned()));
    claims.put("broadcast", List.copyOf(gate.broadcast()));
    if (!gate.isJoint() || gate.isLogged()) {
      claims.put("logged", List.copyOf(gate.logged()));
    }
    return claims;
  }

  static void require(Step step, Optional<Violation> violation) throws RefusedException {
    if (violation.isPresent()) {
      throw RefusedException.of(step, violation.get());
    }
  }

  static void requireBroadcasts(Split split, Step step, Set<String> inputs)
      throws RefusedException {
    Set<String> crossing = new TreeSet<>(inputs);
    crossing.addAll(split.returned());
    for (Map.Entry<String, List<String>> key : step.keys().entrySet()) {
      if (!crossing.contains(key.getKey()) || !key.getValue().isEmpty()) {
        throw RefusedException.wrongStep(
            step,
            "\"keys\" may only give an empty list to a relation that the gate should broadcast;"
                + " it forwards "
                + String.join(", ", crossing));
      }
    }
  }

  private static Optional<Violation> downstreamClock(Split split) {
    return split.stays().stream()
        .filter(rule -> split.placement().readsClock(split.part()) && rule.reads(Relation.CLOCK))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                "clock",
                rule,
                rule.id() + " reads the clock, which only the moved rules may: move it too"));
  }

  /** The periodic timers that the remaining rules read. They fire at the upstream node. */
  private static Set<String> periodicTimers(Split split) {
    Set<String> timers = new TreeSet<>(split.placement().unkeyedTimers(split.part()));
    timers.removeIf(timer -> split.stays().stream().noneMatch(rule -> rule.reads(timer)));
    return timers;
  }

  /** The arrivals that reach the remaining rules through the gate. */
  static Set<String> arrivals(Split split) {
    Set<String> arrivals = periodicTimers(split);
    arrivals.addAll(split.shared());
    return arrivals;
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    return gated(Admissible.split(placement, step), step, number);
  }

  private static Placement gated(Split split, Step step, int number) {
    Placement gated =
        withGate(split, step, new GeneratedRules(number), arrivals(split), Gate.Delivery.KEYED);
    Gate gate = gated.gates().getLast();
    return withLastGate(
        gated,
        gate.with(broadcast(gated, gate, step), GateDataflow.of(gated, gate).loggedChannels()));
  }

  /** Returns the placement with a gate that has only its channels. */
  static Placement withGate(
      Split split, Step step, GeneratedRules numbers, Set<String> inputs, Gate.Delivery delivery) {
    return GatedParts.of(
        split.placement(),
        split,
        step,
        numbers,
        split.part().name(),
        inputs,
        split.returned(),
        delivery);
  }

  /**
   * The tables of a gate, its channels without columns, and those with an empty key in the step.
   */
  static SortedSet<String> broadcast(Placement gated, Gate gate, Step step) {
    NavigableSet<String> broadcast =
        new TreeSet<>(StandingRelations.of(gated, gate, Set.of()).tables());
    gate.channels().stream()
        .filter(channel -> Objects.requireNonNull(gated.generated().get(channel)).arity() == 0)
        .forEach(broadcast::add);
    step.keys().keySet().forEach(relation -> broadcast.add(gate.from() + "::" + relation));
    return broadcast;
  }

  static Placement withLastGate(Placement placement, Gate gate) {
    List<Gate> gates = new ArrayList<>(placement.gates());
    gates.set(gates.size() - 1, gate);
    return placement.withGates(gates);
  }
}
