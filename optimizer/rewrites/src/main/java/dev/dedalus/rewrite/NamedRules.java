package dev.dedalus.rewrite;

import dev.dedalus.placement.Part;
import dev.dedalus.semantics.CheckedRule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Looks up the rules that a step names. They must be in the part, and must not be implied rules.
 */
final class NamedRules {
  private NamedRules() {}

  /**
   * Returns the named rules, in the order of the part.
   *
   * @param least the minimum number of rules
   * @param hint the message of the refusal if the step names fewer
   */
  static List<CheckedRule> of(Part part, Step step, int least, String hint)
      throws RefusedException {
    Set<String> ids = new TreeSet<>(step.rules());
    List<CheckedRule> named =
        part.rules().stream().filter(rule -> !rule.implied() && ids.remove(rule.id())).toList();
    if (!ids.isEmpty()) {
      throw RefusedException.wrongStep(
          step, "part \"" + part.name() + "\" has no rule " + ids.iterator().next());
    }
    if (named.size() < least) {
      throw RefusedException.wrongStep(step, hint);
    }
    return named;
  }
}
