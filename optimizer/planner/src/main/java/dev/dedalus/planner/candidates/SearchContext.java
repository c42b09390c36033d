package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import java.util.Map;
import java.util.Optional;

/** What a {@link RewriteFamily} needs from the search, which counts every step against a limit. */
public interface SearchContext {
  /** Returns the program as written. */
  CheckedProgram program();

  /** Whether a rewrite is enabled, and the limit allows another step. */
  boolean mayTry(String rewrite);

  /** Applies a step if {@link #mayTry} allows it. The plan lists the step if it is refused. */
  Optional<Replay> attempt(Replay from, Step step);

  /** Like {@link #attempt}, for a step whose refusal would tell the author nothing. */
  Optional<Replay> probe(Replay from, Step step);

  /** Whether a rule must not move. */
  boolean isFixed(CheckedRule rule);

  /** Returns the limit on the sets of rules that a family enumerates for one part. */
  int setsMax();

  /** Whether the precondition of a partitioning holds for one of the parts. */
  boolean isPartitionable(Replay replay, String... parts);

  /** Whether a part has a partitioning that spreads its load in the simulation. */
  boolean spreadsLoad(Replay replay, Part part);

  /** Returns how many messages of a relation all senders together send for a request. */
  double messages(Replay replay, String relation);

  /** Returns how many facts each rule of a part derives for a request, by rule id. */
  Map<String, Double> derived(Replay replay, Part part);

  /** Returns the fraction of a part's work that each rule causes, by rule id. */
  Map<String, Double> shares(Replay replay, Part part);
}
