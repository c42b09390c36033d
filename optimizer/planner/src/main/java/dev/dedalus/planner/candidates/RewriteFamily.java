package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import java.util.List;

/** Rewrites whose candidate steps are found in the same way. */
public interface RewriteFamily {
  /**
   * Returns the changes that may relieve a part, each as a continuation of the given steps. Of two
   * changes with the same result or estimate, the search takes the earlier one.
   */
  List<Replay> propose(SearchContext search, Replay from, Part part);
}
