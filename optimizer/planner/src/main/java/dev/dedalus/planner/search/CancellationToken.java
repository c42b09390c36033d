package dev.dedalus.planner.search;

/**
 * Tells a search to stop early. The search polls it before every rewrite that it tries and before
 * every step of a simulation. A cancelled search discards its partial result. A search that
 * completes returns the same plan with any token.
 */
@FunctionalInterface
public interface CancellationToken {
  /** Never cancels, so only the search's own limits end it. */
  CancellationToken NONE = () -> false;

  /** Whether the search must stop now. */
  boolean isCancelled();

  /**
   * Stops the search if it has been cancelled.
   *
   * @throws PlanningStoppedException if the search must stop now
   */
  default void throwIfCancelled() {
    if (isCancelled()) {
      throw new PlanningStoppedException();
    }
  }
}
