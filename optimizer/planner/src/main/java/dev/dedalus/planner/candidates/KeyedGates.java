package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Moves few rules before a keyed gate, so that the rest of a part can be partitioned. */
public final class KeyedGates implements RewriteFamily {
  /** The rewrite that adds a keyed gate. */
  public static final String REWRITE = "keyed-decoupling";

  KeyedGates() {}

  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    return search.spreadsLoad(from, part)
        ? List.of()
        : UpstreamSearch.run(search, from, part, REWRITE);
  }

  /** Returns the smallest step that moves these rules; empty if no rule would stay downstream. */
  public static Optional<Step> moving(Placement placement, Part part, Set<String> ids) {
    UpstreamCandidates candidates = new UpstreamCandidates(placement, part, _ -> false);
    return candidates
        .containing(ids)
        .map(set -> PartNames.moving(REWRITE, placement, part, candidates.named(set)));
  }
}
