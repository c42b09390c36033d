package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.syntax.Rule;
import java.util.List;

/** Separates the join of a rule from its broadcast, and moves the broadcast to another part. */
final class Broadcasts implements RewriteFamily {
  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    EdbRelations edb = EdbRelations.of(from.placement(), part);
    return part.rules().stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.SEND && !rule.implied())
        .filter(rule -> edb.changing(rule).size() > 1)
        .flatMap(rule ->
            search
                .attempt(from, Step.changing("factoring", part.name(), rule.id()))
                .flatMap(next -> Decouplings.first(search::probe, next, part, List.of(rule.id())))
                .stream())
        .toList();
  }
}
