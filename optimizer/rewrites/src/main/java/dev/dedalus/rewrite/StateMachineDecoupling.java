package dev.dedalus.rewrite;

import dev.dedalus.analysis.Independence;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Moves rules on which the other rules do not depend behind a {@link Gate}. The moved rules may be
 * of any kind, because they follow the other rules step by step.
 *
 * <pre>
 * before: bank                               after: bank
 *           open(k) :+ put(_, _, k).                  open(k) :+ put(_, _, k).
 *           many(k, count(i)) :- put(_, i, k),        ledger::put@me(x1, ..) :~ put(x1, ..), self(me).
 *                                !open(k).            ledger::open@me(x1) :~ open(x1), self(me).
 *
 *                                                   ledger, behind the gate
 *                                                     many(k, count(i)) :- ledger::put(_, i, k),
 *                                                                          !open(k).
 *                                                     open(x1) :- ledger::open(x1).
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#state-machine-decoupling):
 *
 * <ul>
 *   <li>C1, which stays, reads no relation that C2 derives ({@link Independence#dependence});
 *   <li>no message is sent by both halves, unless it answers a request ({@link SharedMessage}, S1);
 *   <li>no keyed timer waits for rows that C2 derives, because it would fire at C2, outside the
 *       order of C1's steps (S10);
 *   <li>every moved rule has a changing literal, and none reads {@code incarnation} (S7).
 * </ul>
 *
 * <p>Mechanism: all arrivals that C2 reads go to C1's part. For each step of C1, the gate passes on
 * a batch. It lists, for each tick, the changes of these arrivals and of the relations of C1 that
 * C2 reads.
 *
 * <p>Proof, by induction over steps and ticks:
 *
 * <ol>
 *   <li>C1 reads only the arrivals of the step's first tick, its own relations and the EDB. It
 *       therefore runs through the same ticks alone as in the unsplit node. Once C1 is quiet, its
 *       relations stay the same, however many more ticks C2 needs.
 *   <li>C2 starts a step with the rows that it retained from the previous step. In each tick, the
 *       batch gives it the arrivals and the rows of C1 that the unsplit node has in that tick.
 *       After C1's last tick, the rows of that tick stay present.
 *   <li>C2 therefore derives the same facts in each tick as in the unsplit node. Facts that met in
 *       one step still meet, in the same tick, so S1 requires nothing for messages that only C2
 *       sends. For the same reason, both halves may read the same arrival.
 * </ol>
 *
 * <p>A step of C1 whose batch would be empty changes nothing for C2, which could only send repeats
 * in it. C2 runs later than C1, which delays its messages as the network could have done.
 */
final class StateMachineDecoupling implements Rewrite.GatedDecoupling {
  @Override
  public String name() {
    return "state-machine-decoupling";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      Optional<Violation> violation =
          Independence.dependence(split.stays(), split.moves(), split.edb())
              .or(() -> movedTimer(split))
              .or(() -> SharedMessage.of(split));
      if (violation.isPresent()) {
        throw RefusedException.of(step, violation.get());
      }
      SequencedMap<String, List<String>> claims = split.claims();
      claims.put("ordered", claims.remove("redirected"));
      claims.put("forwarded", List.copyOf(split.forwarded()));
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  private static Optional<Violation> movedTimer(Split split) {
    return split.moves().stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.AFTER)
        .findFirst()
        .map(rule -> {
          String timer = rule.rule().head().relation();
          String message =
              "`"
                  + timer
                  + "` waits for rows of the moved rules,"
                  + " so it would not fire in order with the remaining rules";
          return Violation.ofHead("S10", rule, message);
        });
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Split split = Admissible.split(placement, step);
    return GatedParts.of(
        placement,
        split,
        step,
        new GeneratedRules(number),
        step.into().orElseThrow(),
        split.redirected(),
        split.forwarded(),
        Gate.Delivery.ORDERED);
  }
}
