package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.RoleDecoupling;
import java.util.List;

/**
 * Separates the roles of a part. It follows {@link Decouplings} in its phase, so that a rewrite
 * with a smaller restart group wins if it gives the same parts.
 */
final class Roles implements RewriteFamily {
  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    return MoveCandidates.roles(from.placement(), part, search::isFixed, search.setsMax()).stream()
        .map(rules -> PartNames.moving(RoleDecoupling.NAME, from.placement(), part, rules))
        .flatMap(step -> search.attempt(from, step).stream())
        .toList();
  }
}
