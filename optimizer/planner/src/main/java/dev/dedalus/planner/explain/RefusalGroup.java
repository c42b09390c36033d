package dev.dedalus.planner.explain;

import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Rewrite;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The refused rewrites of a part that share one reason.
 *
 * @param component the part on which the rewrites were tried
 * @param attempt a description of the rewrites and their rules
 * @param reason one sentence, with the relevant line of the program
 * @param wouldHelp whether the plan would be better without this obstacle
 */
public record RefusalGroup(String component, String attempt, String reason, boolean wouldHelp) {
  private record Reason(String component, int line, String message) {
    String text() {
      return message + (line == 0 ? "" : " (line " + line + ")");
    }
  }

  /**
   * Groups refusals by reason, and ranks the groups: those that would have helped, then busier
   * parts, then partitioning, which can gain more than any decoupling, then the reasons that block
   * more rewrites.
   *
   * @param loads the CPU time per request on one node of each part
   */
  static List<RefusalGroup> of(List<Refusal> refusals, Map<String, Double> loads) {
    SequencedMap<Reason, List<Refusal>> byReason = new LinkedHashMap<>();
    for (Refusal refusal : refusals) {
      Reason reason = new Reason(refusal.component(), refusal.line(), refusal.message());
      byReason.computeIfAbsent(reason, none -> new ArrayList<>()).add(refusal);
    }
    Comparator<List<Refusal>> rank =
        Comparator.comparing((List<Refusal> same) -> !same.getFirst().wouldHelp())
            .thenComparingDouble(same -> -loads.getOrDefault(same.getFirst().component(), 0.0))
            .thenComparing(same -> same.getFirst().component())
            .thenComparing(same -> same.stream().noneMatch(RefusalGroup::isPartitioning))
            .thenComparingInt(same -> -same.size());
    return byReason.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(rank))
        .map(group ->
            new RefusalGroup(
                group.getKey().component(),
                attempt(group.getValue()),
                group.getKey().text(),
                group.getValue().getFirst().wouldHelp()))
        .toList();
  }

  private static boolean isPartitioning(Refusal refusal) {
    return RewriteCatalogue.is(refusal.rewrite(), Rewrite.Partitioning.class);
  }

  private static String attempt(List<Refusal> same) {
    List<String> rewrites = same.stream().map(Refusal::rewrite).distinct().toList();
    List<List<String>> sets =
        same.stream().map(Refusal::rules).filter(set -> !set.isEmpty()).distinct().toList();
    String rules =
        switch (sets.size()) {
          case 0 -> "";
          case 1 -> ": " + RuleRanges.of(sets.getFirst());
          case 2 -> ": " + RuleRanges.of(sets.getFirst()) + ", and another set of rules";
          default ->
              ": "
                  + RuleRanges.of(sets.getFirst())
                  + ", and "
                  + (sets.size() - 1)
                  + " other sets of rules";
        };
    return Step.on(String.join(" or ", rewrites), same.getFirst().component()).title() + rules;
  }
}
