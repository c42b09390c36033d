package dev.dedalus.semantics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The relations that change because of arrivals, that is, those derived from an arrival in the same
 * or a later tick. All other relations are constant from a node's first step onwards.
 */
public record TriggeredRelations(Map<String, Set<String>> triggered) {
  public static TriggeredRelations of(CheckedProgram program) {
    Map<String, Set<String>> triggered = new HashMap<>();
    for (Component component : program.components()) {
      triggered.put(component.name(), triggered(program, component));
    }
    return new TriggeredRelations(triggered);
  }

  private static Set<String> triggered(CheckedProgram program, Component component) {
    Map<String, List<String>> leadsTo = new HashMap<>();
    Set<String> found = new HashSet<>();
    for (CheckedRule rule : component.rules()) {
      for (String read : rule.positiveRelations()) {
        leadsTo.computeIfAbsent(read, name -> new ArrayList<>()).add(rule.rule().head().relation());
        if (program.relation(component, read).filter(Relation::isArrival).isPresent()) {
          found.add(read);
        }
      }
    }
    Deque<String> open = new ArrayDeque<>(found);
    while (!open.isEmpty()) {
      for (String next : leadsTo.getOrDefault(open.remove(), List.of())) {
        if (found.add(next)) {
          open.add(next);
        }
      }
    }
    return found;
  }

  /** Whether a rule reads an arrival, or a relation that is derived from one. */
  public boolean isTriggered(Component component, CheckedRule rule) {
    Set<String> known = triggered.getOrDefault(component.name(), Set.of());
    return rule.positiveRelations().stream().anyMatch(known::contains);
  }
}
