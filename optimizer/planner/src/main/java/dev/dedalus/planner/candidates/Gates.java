package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import java.util.List;
import java.util.stream.Stream;

/** Splits a part that cannot be partitioned with an acknowledged or an ordered gate. */
final class Gates implements RewriteFamily {
  private static final String ACKNOWLEDGED = "asymmetric-decoupling";
  private static final String ORDERED = "state-machine-decoupling";

  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    if (search.spreadsLoad(from, part)) {
      return List.of();
    }
    List<Replay> upstream = UpstreamSearch.run(search, from, part, ACKNOWLEDGED);
    return Stream.concat(
            MoveCandidates.of(from.placement(), part, search::isFixed, search.setsMax()).stream()
                .flatMap(rules -> moving(search, from, part, rules)),
            upstream.stream())
        .toList();
  }

  /**
   * Moves rules to one side of a new gate: before the gate if that makes either side partitionable,
   * or behind the gate if the rules only follow the other side.
   */
  private static Stream<Replay> moving(
      SearchContext search, Replay from, Part part, List<String> rules) {
    String into = PartNames.invent(from.placement(), part, rules);
    return Stream.concat(
        search
            .attempt(from, Step.moving(ACKNOWLEDGED, part.name(), rules, into))
            .filter(next -> search.isPartitionable(next, part.name(), into))
            .stream(),
        search.attempt(from, Step.moving(ORDERED, part.name(), rules, into)).stream());
  }
}
