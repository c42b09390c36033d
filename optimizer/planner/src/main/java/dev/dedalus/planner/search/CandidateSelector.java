package dev.dedalus.planner.search;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Selects the candidate changes of a part that are worth simulating, by their estimated gain. */
final class CandidateSelector {
  /** The maximum number of candidates to simulate. */
  private static final int MOST = 6;

  /** The error margin of an estimate, as a share of the part's load. */
  private static final double UNSURE = 0.04;

  private final SearchState from;
  private final double whole;
  private final Set<String> others = new HashSet<>();
  private final SplitEstimate estimate;
  private final Function<Replay, PartSplits> splits;

  private record Estimated(Replay replay, double micros) {}

  /** Creates a selector for changes of one part of a search state. */
  CandidateSelector(
      MachineProfile profile, SearchState from, Part part, Function<Replay, PartSplits> splits) {
    this.from = from;
    this.whole = from.loads().part(part.name()).totalMicros();
    this.estimate = new SplitEstimate(profile, from.placement(), from.loads(), part);
    this.splits = splits;
    from.parts().stream().filter(one -> !one.equals(part)).forEach(one -> others.add(one.name()));
  }

  /**
   * The worthwhile candidates, ordered by the estimated load of their busiest node, lowest first.
   */
  List<Replay> of(List<Replay> changes) {
    return changes.stream()
        .flatMap(next -> estimated(next).stream())
        .sorted(Comparator.comparingDouble(Estimated::micros))
        .limit(MOST)
        .map(Estimated::replay)
        .toList();
  }

  /**
   * Estimates the load of the busiest node after a change. The result is empty if the gain is too
   * small, for example because an unpartitionable half keeps nearly all the load. A change with
   * only one half rewrites the part in place.
   */
  private Optional<Estimated> estimated(Replay next) {
    Placement after = next.placement();
    List<Part> halves = after.parts().stream().filter(one -> !others.contains(one.name())).toList();
    double worth = (Score.worth(from.placement(), after) + UNSURE) * whole;
    PartSplits possible = splits.apply(next);
    List<Part> stuck = new ArrayList<>();
    for (Part half : halves) {
      if (!possible.isAnyOf(half.name())) {
        if (halves.size() > 1 && estimate.kept(after, half) > worth) {
          return Optional.empty();
        }
        stuck.add(half);
      }
    }
    double micros = estimate.busiest(after, halves, stuck);
    return Score.addsGate(from.placement(), after) && micros > worth
        ? Optional.empty()
        : Optional.of(new Estimated(next, micros));
  }
}
