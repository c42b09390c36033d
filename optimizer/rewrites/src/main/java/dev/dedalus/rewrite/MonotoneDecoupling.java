package dev.dedalus.rewrite;

import dev.dedalus.analysis.DuplicateTolerance;
import dev.dedalus.analysis.Independence;
import dev.dedalus.analysis.Monotonicity;
import dev.dedalus.analysis.UniformDurability;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Moves rules whose results only grow, such as vote counts.
 *
 * <pre>
 * before: leader                          after: leader                  collector
 *           slot(s, x) :- ..   (a table)           slot(s, x) :- ..        slot(s, x) :- collector::slot(s, x).
 *           vote(a, s) :- p2b(a, s).               collector::slot@me(s, x) slot(s, x) :+ slot(s, x).
 *           votes(s, count(a)) :- vote(a, s).        :~ slot(s, x),         vote(a, s) :- p2b(a, s).
 *           done@c(s, x) :~ votes(s, n),                self(me).           votes(s, count(a)) :- ..
 *                           n >= 2, slot(s, x).                             done@c(s, x) :~ ..
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#monotone-decoupling):
 *
 * <ul>
 *   <li>C1, which stays, is independent of C2 ({@link Independence});
 *   <li>C2 is monotone over persistent state ({@link Monotonicity});
 *   <li>S1 holds for the messages that C2 sends when a row is {@code new}: no two rows give the
 *       same message, or a duplicate has no effect ({@link DuplicateTolerance});
 *   <li>either all or none of the relations that C2 retains or that are forwarded to it are durable
 *       ({@link UniformDurability}).
 * </ul>
 *
 * <p>Proof: let the unoptimized node take each step of either part at the moment when that part
 * takes it. At any time, the node then has all rows that the parts have, because forwarded rows
 * only arrive later.
 *
 * <ul>
 *   <li>A message that C2 derives from persistent rows is therefore derivable in the node too. Once
 *       it has been sent, any further copy is a repeat, so S1 requires nothing.
 *   <li>A message that C2 sends when a row is new was also sent by the node when the row appeared
 *       there, which was no later. The message could have been in flight since then. S1 ensures
 *       that C2 sends no additional copy that has an effect.
 * </ul>
 *
 * <p>Mechanism: the senders of the arrivals that C2 reads send them to the new part. C1 forwards
 * those of its relations that C2 reads, and both parts retain them.
 */
final class MonotoneDecoupling implements Rewrite.PlainDecoupling {
  @Override
  public String name() {
    return "monotone-decoupling";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      RoleDecoupling.requireNoLateMessage(split, step);
      Optional<Violation> dependence =
          Independence.check(split.stays(), split.moves(), split.edb());
      if (dependence.isPresent()) {
        throw RefusedException.of(step, dependence.get());
      }
      Monotonicity.Result.Monotone half =
          PersistentForwarding.monotone(split, split.moves(), split.forwarded(), step);
      SortedMap<String, List<String>> toldOnce =
          PersistentForwarding.toldOnce(split, List.of(half), step);
      Optional<Violation> torn =
          UniformDurability.check(placement, split.part(), remembered(split));
      if (torn.isPresent()) {
        throw RefusedException.of(step, torn.get());
      }
      SequencedMap<String, List<String>> claims = split.claims();
      claims.put("forwarded", List.copyOf(split.forwarded()));
      claims.put("thresholds", half.thresholds());
      claims.putAll(toldOnce);
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  /** The relations that the new part retains: the forwarded relations and those that C2 retains. */
  private static Set<String> remembered(Split split) {
    Set<String> names = new TreeSet<>(split.forwarded());
    split.moves().stream()
        .map(CheckedRule::rule)
        .filter(rule -> rule.kind() == Rule.Kind.NEXT)
        .forEach(rule -> names.add(rule.head().relation()));
    return names;
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Split split = Admissible.split(placement, step);
    PersistentForwarding halves =
        new PersistentForwarding(split, step.into().orElseThrow(), number);
    split.forwarded().forEach(halves::forward);
    return halves.placement();
  }
}
