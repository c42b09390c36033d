package dev.dedalus.operator.plan;

import dev.dedalus.operator.validate.Validated;
import dev.dedalus.planner.search.CancellationToken;
import java.util.OptionalInt;

/** Finds the plan for a spec. The operator uses {@link PlannerProcess}; tests use a cache. */
@FunctionalInterface
public interface PlanSearch {
  /** Blocks until the search ends. See {@link ProtocolPlanner#plan}. */
  PlanOutcome plan(
      Validated.Valid valid, String nodeImage, OptionalInt routers, CancellationToken cancellation);
}
