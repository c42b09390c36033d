package dev.dedalus.convert;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the relations that remain after repeatedly removing the rules that need a relation without
 * any rule. Each rule is visited once for each relation that it needs.
 */
final class DerivableRelations {
  private DerivableRelations() {}

  /** A rule that derives a relation, with the relations that the rule needs. */
  record Support(String relation, Set<String> needs) {}

  /**
   * The relations that are left.
   *
   * @param always relations that need no rule
   */
  static Set<String> of(Collection<String> always, List<Support> rules) {
    Set<String> left = new HashSet<>(always);
    Map<String, Integer> counts = new HashMap<>();
    Map<String, List<Integer>> needing = new HashMap<>();
    for (int i = 0; i < rules.size(); i++) {
      counts.merge(rules.get(i).relation(), 1, Integer::sum);
      for (String need : rules.get(i).needs()) {
        needing.computeIfAbsent(need, name -> new ArrayList<>()).add(i);
      }
    }
    left.addAll(counts.keySet());
    Deque<String> gone = new ArrayDeque<>(needing.keySet());
    gone.removeIf(left::contains);
    boolean[] without = new boolean[rules.size()];
    while (!gone.isEmpty()) {
      for (int rule : needing.getOrDefault(gone.remove(), List.of())) {
        String relation = rules.get(rule).relation();
        if (!without[rule]
            && counts.merge(relation, -1, Integer::sum) == 0
            && !always.contains(relation)
            && left.remove(relation)) {
          gone.add(relation);
        }
        without[rule] = true;
      }
    }
    return left;
  }
}
