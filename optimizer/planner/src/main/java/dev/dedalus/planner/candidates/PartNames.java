package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.syntax.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Names a new part after its component, and the first relation that its rules send or derive. */
public final class PartNames {
  private PartNames() {}

  /** Returns a step that moves rules into a new part. */
  static Step moving(String rewrite, Placement placement, Part part, List<String> rules) {
    return Step.moving(rewrite, part.name(), rules, invent(placement, part, rules));
  }

  /** Returns a name that no part, component or included file has. */
  public static String invent(Placement placement, Part part, List<String> rules) {
    Set<String> ids = Set.copyOf(rules);
    List<CheckedRule> moved =
        part.rules().stream().filter(rule -> ids.contains(rule.id())).toList();
    String relation =
        moved.stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.SEND)
            .findFirst()
            .orElse(moved.getFirst())
            .rule()
            .head()
            .relation();
    // The name of a channel between parts already starts with the name of a part.
    String own =
        placement.generated().containsKey(relation) ? relation.replaceFirst(".*::", "") : relation;
    return unused(placement, part.component() + "_" + own.replaceAll("[^A-Za-z0-9_]+", "_"));
  }

  /** Returns a name, with a number if a part, a component or an included file has it. */
  static String unused(Placement placement, String name) {
    Set<String> taken = new HashSet<>();
    placement.parts().forEach(other -> taken.add(other.name()));
    placement.program().components().stream().map(Component::name).forEach(taken::add);
    String unique = name;
    for (int i = 2; taken.contains(unique) || placement.program().includes(unique); i++) {
      unique = name + "_" + i;
    }
    return unique;
  }
}
