package dev.dedalus.certificate;

import dev.dedalus.placement.Distribution;
import dev.dedalus.semantics.CheckedRule;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks an any-partitioning (docs/internals/rewrites.md#any-partitioning). All rules of the part
 * must be functional, so that no two arrivals ever meet.
 */
final class StatelessCheck implements StepCheck {
  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    PartitionConditions.require(view, step);
    List<CheckedRule> rules = view.rules();
    if (!step.keys().isEmpty() || rules.isEmpty()) {
      throw UnprovenException.of(
          "step", "this partitioning takes no keys, and needs a part with rules");
    }
    FunctionalRules.require(view, rules);
    SortedMap<String, List<String>> evidence = new TreeMap<>();
    evidence.put("functional", rules.stream().map(CheckedRule::id).toList());
    return new VerifiedStep(
        StepCheck.replace(view, PartitionConditions.spread(view, step, new Distribution.Any())),
        evidence);
  }
}
