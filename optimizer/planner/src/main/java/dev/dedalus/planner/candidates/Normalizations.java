package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies each {@link EnablingStep}, followed by the decouplings that it enables, if any. */
final class Normalizations implements RewriteFamily {
  private static final int INLINED_TOGETHER_MAX = 8;

  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    Optional<Replay> inlined = allInlined(search, from, part);
    return Stream.concat(
            EnablingStep.of(from.placement(), part).stream()
                .flatMap(enabling -> apply(search, from, part, enabling)),
            inlined.stream())
        .toList();
  }

  private static Stream<Replay> apply(
      SearchContext search, Replay from, Part part, EnablingStep enabling) {
    Optional<Replay> applied = search.probe(from, enabling.step());
    if (enabling.moves().isEmpty()) {
      boolean dropsColumns = !enabling.step().keys().isEmpty();
      return applied.stream()
          .filter(next -> dropsColumns || becomesPartitionable(search, from, next, part));
    }
    return applied.stream()
        .flatMap(next ->
            enabling.moves().stream()
                .flatMap(rules -> Decouplings.first(search::probe, next, part, rules).stream()));
  }

  /**
   * Inlines every relation of a part that can be inlined, if that makes the part partitionable.
   * Each of several relations may drop the key. The search later removes the needless steps.
   */
  private static Optional<Replay> allInlined(SearchContext search, Replay from, Part part) {
    List<EnablingStep> steps = EnablingStep.inlined(from.placement(), part);
    if (steps.size() < 2 || steps.size() > INLINED_TOGETHER_MAX) {
      return Optional.empty();
    }
    Replay replay = from;
    for (EnablingStep inlining : steps) {
      replay = search.probe(replay, inlining.step()).orElse(replay);
    }
    return Optional.of(replay).filter(next -> becomesPartitionable(search, from, next, part));
  }

  private static boolean becomesPartitionable(
      SearchContext search, Replay from, Replay next, Part part) {
    return !search.isPartitionable(from, part.name()) && search.isPartitionable(next, part.name());
  }
}
