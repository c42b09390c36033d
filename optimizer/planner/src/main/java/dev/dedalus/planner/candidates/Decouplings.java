package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Rewrite;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Moves sets of rules off a part, each with the first plain decoupling that accepts it. */
final class Decouplings implements RewriteFamily {
  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    return MoveCandidates.of(from.placement(), part, search::isFixed, search.setsMax()).stream()
        .flatMap(rules -> first(search::attempt, from, part, rules).stream())
        .toList();
  }

  /** Tries the plain decouplings in the order of the catalogue. */
  static Optional<Replay> first(
      BiFunction<Replay, Step, Optional<Replay>> apply,
      Replay from,
      Part part,
      List<String> rules) {
    String into = PartNames.invent(from.placement(), part, rules);
    return RewriteCatalogue.all().stream()
        .filter(Rewrite.PlainDecoupling.class::isInstance)
        .map(rewrite -> apply.apply(from, Step.moving(rewrite.name(), part.name(), rules, into)))
        .flatMap(Optional::stream)
        .findFirst();
  }
}
