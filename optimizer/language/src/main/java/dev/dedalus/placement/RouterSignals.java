package dev.dedalus.placement;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The relations by which rules influence routers. Nodes report them together with their quota. */
public final class RouterSignals {
  private RouterSignals() {}

  /** Whether a relation has a row for each slot of a reliable channel that is at its limit. */
  public static boolean isBacklog(String relation) {
    return relation.startsWith(GeneratedNames.RELIABLE) && relation.endsWith("::full");
  }

  /** Whether routers must learn of a relation. */
  public static boolean isSignal(String relation) {
    return isBacklog(relation) || relation.equals(Relation.LEADS);
  }

  /** Returns such relations of a part. */
  public static List<String> of(Part part) {
    return part.rules().stream()
        .map(rule -> rule.rule().head().relation())
        .filter(RouterSignals::isSignal)
        .distinct()
        .toList();
  }

  /** Returns the requests and channels on which some reliable message depends. */
  public static Set<String> causesOfBacklog(CheckedProgram program) {
    Map<String, Set<String>> causes = new HashMap<>();
    Set<String> global = new HashSet<>();
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (Component component : program.components()) {
        Set<String> local = causes.computeIfAbsent(component.name(), _ -> new HashSet<>());
        for (CheckedRule rule : component.rules()) {
          String head = rule.rule().head().relation();
          if (isBacklog(head) || local.contains(head) || global.contains(head)) {
            for (BodyItem.Literal read : rule.literals()) {
              String name = read.relation();
              hasGrown |= (program.globals().containsKey(name) ? global : local).add(name);
            }
          }
        }
      }
    }
    return global;
  }
}
