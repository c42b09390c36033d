package dev.dedalus.planner.search;

import java.io.Serial;

/** Thrown when a search is cancelled through its {@link CancellationToken}. */
public final class PlanningStoppedException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1;

  public PlanningStoppedException() {
    super("the search for a plan was stopped");
  }
}
