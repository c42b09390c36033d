package dev.dedalus.rewrite;

import dev.dedalus.analysis.Independence;
import dev.dedalus.analysis.Monotonicity;
import dev.dedalus.analysis.UniformDurability;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;

/**
 * Separates two monotone halves that read each other's results.
 *
 * <pre>
 * before: registry                   after: registry                       graph
 *           known(a) :- join(a).              known(a) :- join(a).           known(a) :- graph::known(a).
 *           known(b) :- edge(a, b),           known(b) :- graph::known'back(b).  known(a) :+ known(a).
 *                       known(a).             graph::known@me(a) :~ known(a), ..  known(b) :- edge(a, b), ..
 *                                                                            graph::known'back@me(b) :~ known(b), ..
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#both-monotone-decoupling):
 *
 * <ul>
 *   <li>no arrival is read by both halves;
 *   <li>each half is monotone over persistent state ({@link Monotonicity});
 *   <li>so are both halves together, so that neither uses the exact value of the other's aggregate;
 *   <li>S1 holds for the messages that are sent when a row is {@code new}, as in {@link
 *       MonotoneDecoupling};
 *   <li>either all or none of the relations that the part retains are durable ({@link
 *       UniformDurability}).
 * </ul>
 *
 * <p>Proof: the argument of {@link MonotoneDecoupling} applies in both directions. Each half learns
 * the other half's rows later than it would in the unoptimized node. A monotone half derives no
 * additional facts from fewer rows, so neither part ever has a row that the unoptimized node lacks.
 *
 * <p>Mechanism: each half forwards the relations that it derives and the other half reads. Both
 * parts retain them.
 */
final class BothMonotoneDecoupling implements Rewrite.PlainDecoupling {
  @Override
  public String name() {
    return "both-monotone-decoupling";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      RoleDecoupling.requireNoLateMessage(split, step);
      Part part = split.part();
      Optional<Violation> shared =
          Independence.sharedArrival(split.stays(), split.moves(), split.edb());
      if (shared.isPresent()) {
        throw RefusedException.of(step, shared.get());
      }
      Monotonicity.Result.Monotone stays =
          PersistentForwarding.monotone(split, split.stays(), split.returned(), step);
      Monotonicity.Result.Monotone moves =
          PersistentForwarding.monotone(split, split.moves(), split.forwarded(), step);
      var _ = PersistentForwarding.monotone(split, split.edb().idbRules(), Set.of(), step);
      SequencedSet<String> thresholds = new LinkedHashSet<>(stays.thresholds());
      thresholds.addAll(moves.thresholds());
      SortedMap<String, List<String>> toldOnce =
          PersistentForwarding.toldOnce(split, List.of(stays, moves), step);
      Optional<Violation> torn = UniformDurability.check(placement, part, carried(part));
      if (torn.isPresent()) {
        throw RefusedException.of(step, torn.get());
      }
      SequencedMap<String, List<String>> claims = split.claims();
      claims.put("forwarded", List.copyOf(split.forwarded()));
      claims.put("returned", List.copyOf(split.returned()));
      claims.put("thresholds", List.copyOf(thresholds));
      claims.putAll(toldOnce);
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  private static List<String> carried(Part part) {
    return part.rules().stream()
        .map(CheckedRule::rule)
        .filter(rule -> rule.kind() == Rule.Kind.NEXT)
        .map(rule -> rule.head().relation())
        .distinct()
        .toList();
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Split split = Admissible.split(placement, step);
    PersistentForwarding halves =
        new PersistentForwarding(split, step.into().orElseThrow(), number);
    split.forwarded().forEach(halves::forward);
    split.returned().forEach(halves::giveBack);
    return halves.placement();
  }
}
