package dev.dedalus.planner.search;

import dev.dedalus.placement.Part;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.semantics.CheckedRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The refusals of one search. It keeps the latest for each rewrite, part and set of rules, except
 * for steps that no longer apply because the part is now at a gate.
 */
final class Refusals {
  private static final String NO_SUCH_STEP = "step";

  /** The limit on the refusals in a plan. */
  static final int MOST = 200;

  private final SequencedMap<Tried, Refusal> refusals = new LinkedHashMap<>();

  private record Tried(String rewrite, String component, List<String> rules) {}

  void add(Refusal refusal) {
    refusals.merge(
        new Tried(refusal.rewrite(), refusal.component(), refusal.rules()),
        refusal,
        (before, latest) -> latest.condition().equals(NO_SUCH_STEP) ? before : latest);
  }

  /**
   * Returns the refusals that concern the final parts and their rules. Those that would have helped
   * come first, and the others follow in the order of the search.
   *
   * @param helps whether a plan would be better if a part could be split
   */
  List<Refusal> listed(SearchState structure, Predicate<String> helps) {
    structure.whole().forEach(this::add);
    List<Refusal> helping = new ArrayList<>();
    List<Refusal> others = new ArrayList<>();
    Map<String, Boolean> known = new HashMap<>();
    for (Refusal refusal : refusals.values()) {
      if (isAbout(structure, refusal)) {
        boolean wouldHelp = known.computeIfAbsent(refusal.component(), helps::test);
        (wouldHelp ? helping : others).add(refusal.helping(wouldHelp));
      }
    }
    helping.addAll(others);
    return helping.stream().limit(MOST).toList();
  }

  /** Whether the part still exists and has these rules. */
  private static boolean isAbout(SearchState structure, Refusal refusal) {
    Optional<Part> part =
        structure.parts().stream()
            .filter(candidate -> candidate.name().equals(refusal.component()))
            .findFirst();
    Set<String> ids = new HashSet<>();
    part.ifPresent(found -> found.rules().stream().map(CheckedRule::id).forEach(ids::add));
    return part.isPresent() && ids.containsAll(refusal.rules());
  }
}
