package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Type;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives a coordinator whatever keeps the frequent arrivals of a part from being partitioned
 * (docs/internals/joint-steps.md#finding-the-placement). The simulation decides what is frequent,
 * so a wrong workload costs speed, but never correctness.
 */
public final class JointGates implements RewriteFamily {
  /** The rewrite that adds a joint gate. */
  public static final String REWRITE = "joint-decoupling";

  /** The limits on the keys that the search follows, on those that it tries, and on its results. */
  private static final int SEEDS_MAX = 32;

  private static final int CUTS_MAX = 6;
  private static final int RESULTS_MAX = 2;

  JointGates() {}

  /** Whether some key leaves rules for both a coordinator and partitions. */
  public static boolean hasRareRules(Placement placement, Part part, RuleRates rates) {
    return cuts(placement, part, rates).anyMatch(cut -> !cut.step().rules().isEmpty());
  }

  /**
   * One cut for each key of a frequent arrival, beginning with the most work for the partitions.
   */
  private static Stream<JointCut> cuts(Placement placement, Part part, RuleRates rates) {
    Map<Map<String, Integer>, KeyColumns> keys = new LinkedHashMap<>();
    for (String arrival : rates.frequentArrivals()) {
      List<Relation.Column> columns =
          placement.relation(part.component(), arrival).orElseThrow().columns();
      for (int column = 0; column < columns.size() && keys.size() < SEEDS_MAX; column++) {
        if (columns.get(column).type() != Type.Basic.NODE
            && columns.get(column).type() != Type.Basic.BOOL) {
          KeyColumns spread = KeyColumns.from(rates, arrival, column);
          keys.putIfAbsent(spread.columns(), spread);
        }
      }
    }
    return keys.values().stream()
        .map(key -> new JointCut(placement, part, rates, key))
        .map(cut -> Map.entry(cut, cut.keyedFacts()))
        .filter(cut -> cut.getValue() > 0)
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .map(Map.Entry::getKey)
        .limit(CUTS_MAX);
  }

  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    if (!UpstreamSearch.mayRun(search, from, part, REWRITE)
        || part.rules().stream().anyMatch(search::isFixed)
        || search.spreadsLoad(from, part)) {
      return List.of();
    }
    RuleRates rates =
        new RuleRates(
            from.placement(),
            part,
            name -> search.messages(from, name),
            search.derived(from, part));
    return cuts(from.placement(), part, rates)
        .flatMap(cut -> gated(search, from, cut).stream())
        .filter(gated -> search.isPartitionable(gated, part.name()))
        .limit(RESULTS_MAX)
        .toList();
  }

  private static Optional<Replay> gated(SearchContext search, Replay from, JointCut cut) {
    Step plain = cut.step();
    return search
        .probe(from, plain)
        .flatMap(gated -> {
          Step step = cut.withChannels(plain, gated.placement());
          if (!step.links().pushed().isEmpty() && !search.mayTry(KeyedGates.REWRITE)) {
            return Optional.empty();
          }
          return step.equals(plain) ? Optional.of(gated) : search.probe(from, step);
        });
  }
}
