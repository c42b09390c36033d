package dev.dedalus.rewrite;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.Functionality;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Spreads the arrivals of a stateless part over partitions, without a key.
 *
 * <pre>
 * before: sender                              after: sender 0 .. n - 1, each with some of the arrivals
 *           p2a@a(s, x) :~ chosen(s, x), ..
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#any-partitioning): the part is functional ({@link
 * Functionality}), and {@link Partitions#requirePartitionable} accepts it.
 *
 * <p>Proof: no two arrivals ever meet in a rule, and the part holds no state. Every partition
 * therefore responds to an arrival exactly as the unpartitioned part would if it took that arrival
 * in a separate step.
 *
 * <p>Mechanism: senders choose the partition by hashing the whole row.
 */
final class AnyPartitioning implements Rewrite.Partitioning {
  @Override
  public String name() {
    return "any-partitioning";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Part part = WholePart.of(placement, step);
      Partitions.requirePartitionable(placement, part, step);
      if (!step.keys().isEmpty()) {
        throw RefusedException.wrongStep(
            step, "this partitioning takes no keys: remove them from the step");
      }
      EdbRelations edb = EdbRelations.of(placement, part);
      List<CheckedRule> rules = edb.idbRules();
      if (rules.isEmpty()) {
        throw RefusedException.wrongStep(
            step, "part \"" + part.name() + "\" has no rule that reads a non-constant relation");
      }
      Optional<Violation> violation = Functionality.check(rules, edb);
      if (violation.isPresent()) {
        throw RefusedException.of(step, violation.get());
      }
      LinkedHashMap<String, List<String>> claims = new LinkedHashMap<>();
      claims.put("functional", rules.stream().map(CheckedRule::id).toList());
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    return Partitions.of(placement, Admissible.part(placement, step), step, new Distribution.Any());
  }
}
