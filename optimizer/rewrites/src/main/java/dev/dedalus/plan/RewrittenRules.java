package dev.dedalus.plan;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The rules of a placement that rewrites have generated or changed. */
final class RewrittenRules {
  private RewrittenRules() {}

  /** Returns the rules by id. */
  static SequencedMap<String, CheckedRule> of(Placement placement) {
    SequencedMap<String, CheckedRule> rules = new TreeMap<>(new RuleOrder());
    for (Part part : placement.parts()) {
      Map<String, List<CheckedRule>> written =
          placement.program().component(part.component()).rules().stream()
              .collect(Collectors.groupingBy(CheckedRule::id));
      part.rules().stream()
          .filter(rule -> !written.getOrDefault(rule.id(), List.of()).contains(rule))
          .forEach(rule -> rules.put(rule.id(), rule));
    }
    return rules;
  }
}
