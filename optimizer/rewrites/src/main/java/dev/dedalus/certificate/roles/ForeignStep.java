package dev.dedalus.certificate.roles;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds what a role of the unoptimized node does in a step that has none of its own arrivals. */
public final class ForeignStep {
  private ForeignStep() {}

  /**
   * Returns the rules that send, retain, forget or await rows, and whose result the given inputs
   * can change in a tick without other requests, messages or timers.
   */
  public static List<CheckedRule> effects(Placement placement, Part part, Set<String> inputs) {
    return follow(placement, part, new HashSet<>(inputs));
  }

  /** Returns the given inputs, and the relations that they can change in such a tick. */
  public static Set<String> affected(Placement placement, Part part, Set<String> inputs) {
    Set<String> affected = new HashSet<>(inputs);
    var _ = follow(placement, part, affected);
    return affected;
  }

  private static List<CheckedRule> follow(Placement placement, Part part, Set<String> affected) {
    Set<String> present = new HashSet<>(affected);
    for (CheckedRule rule : part.rules()) {
      rule.positiveRelations().stream()
          .filter(name -> needsNoEvent(placement, part, name))
          .forEach(present::add);
    }
    Set<CheckedRule> effects = new LinkedHashSet<>();
    for (boolean grown = true; grown; ) {
      grown = false;
      for (CheckedRule rule : part.rules()) {
        if (present.containsAll(rule.positiveRelations())) {
          boolean differs =
              rule.literals().stream().anyMatch(one -> affected.contains(one.relation()));
          String head = rule.rule().head().relation();
          if (rule.rule().kind() == Rule.Kind.NOW) {
            grown |= present.add(head);
            grown |= differs && affected.add(head);
          } else if (differs) {
            effects.add(rule);
          }
        }
      }
    }
    return List.copyOf(effects);
  }

  private static boolean needsNoEvent(Placement placement, Part part, String name) {
    List<Rule.Kind> kinds =
        part.rules().stream()
            .map(CheckedRule::rule)
            .filter(rule -> rule.head().relation().equals(name))
            .map(Rule::kind)
            .toList();
    return switch (placement
        .relation(part.component(), name)
        .map(Relation::kind)
        .orElse(Relation.Kind.LOCAL)) {
      case REQUEST, CHANNEL, TIMER -> false;
      default -> kinds.contains(Rule.Kind.NEXT) || !kinds.contains(Rule.Kind.NOW);
    };
  }
}
