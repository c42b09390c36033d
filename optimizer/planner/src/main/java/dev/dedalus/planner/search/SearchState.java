package dev.dedalus.planner.search;

import dev.dedalus.cost.Loads;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A state of the search: the assignment of rules to parts, before any part is partitioned.
 *
 * @param replay the steps so far, none of which partitions a part
 * @param loads the loads of the parts
 * @param splits the admissible partitioning step of each part; a part without one stays on one
 *     physical node per logical node
 * @param locality the effect of the keys of these steps
 * @param whole the reasons why parts cannot be partitioned
 * @param hops the number of hops added to a request's path
 */
record SearchState(
    Replay replay,
    Loads loads,
    SortedMap<String, Step> splits,
    PartitionLocality locality,
    List<Refusal> whole,
    int hops) {
  SearchState {
    whole = List.copyOf(whole);
    splits = Collections.unmodifiableSortedMap(new TreeMap<>(splits));
  }

  Placement placement() {
    return replay.placement();
  }

  List<Part> parts() {
    return placement().parts();
  }

  /** Whether a part can be partitioned. */
  boolean isSplittable(String part) {
    return splits.containsKey(part);
  }

  /** A key that is equal for placements that differ only in names. */
  static String key(Placement placement) {
    return placement.parts().stream()
            .map(part -> part.component() + part.rules().stream().map(CheckedRule::id).toList())
            .sorted()
            .collect(Collectors.joining(";", "", "/" + placement.generated().size()))
        + placement.gates().stream().map(gate -> gate.broadcast().toString()).toList();
  }
}
