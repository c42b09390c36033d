package dev.dedalus.certificate;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks a factoring, which divides a sending rule into a rule that derives a new relation and a
 * rule that sends it (docs/internals/rewrites.md#factoring).
 *
 * <p>The new relation has every variable that the two halves share, and each half binds its other
 * variables itself ({@link RuleHalves}). The two rules therefore send the same messages as the
 * original rule, in the same tick.
 */
final class FactoringCheck implements StepCheck {
  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    List<CheckedRule> named = StepCheck.named(view, step, 1);
    if (step.rules().size() != 1) {
      throw UnprovenException.of(
          "step", "\"" + step.component() + "\" must have exactly one rule that this step names");
    }
    CheckedRule rule = named.getFirst();
    RuleHalves halves = RuleHalves.of(view, rule);
    String name = rule.rule().head().relation() + "'s" + step.number();
    List<CheckedRule> rules = new ArrayList<>();
    for (CheckedRule other : view.part().rules()) {
      if (other.id().equals(rule.id())) {
        rules.add(rule.changed("s" + step.number() + ".1", form -> first(form, name, halves)));
        rules.add(rule.changed(rule.id(), form -> second(form, name, halves)));
      } else {
        rules.add(other);
      }
    }
    Relation joined = new Relation(name, Relation.Kind.LOCAL, halves.columns(), Optional.empty());
    Placement next = StepCheck.replace(view, view.part().withRules(rules), joined);
    SortedMap<String, List<String>> evidence = new TreeMap<>();
    evidence.put("factored", List.of(rule.id()));
    evidence.put("columns", halves.columns().stream().map(Relation.Column::name).toList());
    return new VerifiedStep(next, evidence);
  }

  private static Rule first(Rule rule, String name, RuleHalves halves) {
    Rule.Head head =
        new Rule.Head(name, Optional.empty(), halves.variables(), List.of(), Span.NONE);
    return new Rule(Rule.Kind.NOW, head, halves.first(rule), rule.span());
  }

  private static Rule second(Rule rule, String name, RuleHalves halves) {
    return new Rule(rule.kind(), rule.head(), halves.second(rule, name), rule.span());
  }
}
