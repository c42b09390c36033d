package dev.dedalus.rewrite;

import dev.dedalus.analysis.Independence;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/**
 * Moves rules that do not depend on the other rules before an acknowledged {@link Gate}. The other
 * rules follow them step by step, and also take their own arrivals.
 *
 * <pre>
 * before: replica                            after: eras
 *           era(e) :- begin(e).                       era(e) :- begin(e).
 *           begun@c(id) :~ ask(c, id),                begun@c(id) :~ ask(c, id), era(e).
 *                          era(e).                    eras::era@me(x1) :~ era(x1), self(me).
 *           items(v, e) :- store(v), era(e).
 *                                                   replica, behind the gate
 *                                                     era(x1) :- eras::era(x1).
 *                                                     items(v, e) :- store(v), era(e).
 * </pre>
 *
 * The upstream half U moves, and the downstream half D stays. The technical report has an
 * asymmetric decoupling too, but there a reply from U can reach a client before D has the facts
 * behind it.
 *
 * <p>Precondition (docs/internals/rewrites.md#asymmetric-decoupling):
 *
 * <ul>
 *   <li>U reads no relation that D derives ({@link Independence#dependence}), and D reads at least
 *       one relation or arrival of U;
 *   <li>D reads no timer of U, and no timer of D waits for rows of U (S10);
 *   <li>no message is sent by both halves, unless it answers a request ({@link SharedMessage}, S1);
 *   <li>every moved rule has a changing literal, and none reads {@code incarnation} (S7).
 * </ul>
 *
 * <p>Mechanism: every arrival that U reads goes to U, even if D also reads it. A step of U produces
 * a numbered batch, which lists for each tick the changes of the arrivals and relations of U that D
 * reads. D applies the batches in order, each in a separate step without arrivals of its own. It
 * takes no arrivals before batch 0. D acknowledges a batch after the step that applies it. U holds
 * the messages of a step until all batches up to and including that step's batch are acknowledged.
 *
 * <p>Proof: construct a run of the unsplit node. It takes a step of U that produces batch k at the
 * moment when D applies batch k. It takes a step of U that produces no batch as soon as the
 * preceding batch is acknowledged. It takes a step with D's own arrivals when D takes it. This
 * preserves the order of U's steps and the order of D's steps.
 *
 * <ol>
 *   <li>U derives the same facts in both runs, because it depends on nothing in D.
 *   <li>D derives the same facts in both runs. For the step of a batch, the argument is that of
 *       {@link StateMachineDecoupling}. In a step with D's own arrivals, U has no arrivals, so its
 *       rows do not change.
 *   <li>Each step of the unsplit node comes after its arrivals, because U takes them before it
 *       sends the batch. It also comes before any of its messages is sent, because D sends when it
 *       applies the batch, and U sends later. The run is therefore consistent with real time: a
 *       client that has a reply from U finds that D has applied the step behind it.
 * </ol>
 *
 * <p>D must not apply two batches in one step, because facts from different steps of U would meet.
 * The unsplit node might have no such step. Messages that U still holds at a crash are lost, as any
 * message may be.
 */
final class AsymmetricDecoupling implements Rewrite.GatedDecoupling {
  @Override
  public String name() {
    return "asymmetric-decoupling";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      Optional<Violation> violation =
          Independence.dependence(split.moves(), split.stays(), split.edb())
              .or(() -> timerOfBoth(split, Set.of()))
              .or(() -> SharedMessage.of(split));
      if (violation.isPresent()) {
        throw RefusedException.of(step, violation.get());
      }
      if (split.shared().isEmpty() && split.returned().isEmpty()) {
        throw RefusedException.wrongStep(
            step,
            "the remaining rules read nothing from the moved rules:"
                + " use a decoupling without a gate");
      }
      SequencedMap<String, List<String>> claims = split.claims();
      claims.put("shared", List.copyOf(split.shared()));
      claims.put("forwarded", List.copyOf(split.returned()));
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  /**
   * Reports a timer whose rows and readers are not all in the same half.
   *
   * @param forwarded the timers that the gate may forward
   */
  static Optional<Violation> timerOfBoth(Split split, Set<String> forwarded) {
    Set<String> upstream = new TreeSet<>();
    for (CheckedRule rule : split.moves()) {
      split.edb().changing(rule).stream().map(BodyItem.Literal::relation).forEach(upstream::add);
      upstream.add(rule.rule().head().relation());
    }
    upstream.removeAll(forwarded);
    for (CheckedRule rule : split.stays()) {
      for (BodyItem.Literal literal : split.edb().changing(rule)) {
        boolean timer = rule.rule().kind() == Rule.Kind.AFTER || isTimer(split, literal.relation());
        if (timer && upstream.contains(literal.relation())) {
          String message =
              "`"
                  + GeneratedNames.shown(literal.relation())
                  + "` belongs to the moved rules, but a timer,"
                  + " its rows and its readers must be on the same side of the split";
          return Optional.of(Violation.of("S10", rule, literal, message));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isTimer(Split split, String name) {
    return split
        .placement()
        .relation(split.part().component(), name)
        .filter(relation -> relation.kind() == Relation.Kind.TIMER)
        .isPresent();
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Split split = Admissible.split(placement, step);
    return GatedParts.of(
        placement,
        split,
        step,
        new GeneratedRules(number),
        split.part().name(),
        split.shared(),
        split.returned(),
        Gate.Delivery.ACKNOWLEDGED);
  }
}
