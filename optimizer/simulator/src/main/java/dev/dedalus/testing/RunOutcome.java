package dev.dedalus.testing;

/** How one run of a test ended. */
sealed interface RunOutcome {
  /** The number of splits that happened. */
  int splits();

  /** Whether the run satisfies the test's assertions. */
  default boolean passes() {
    return this instanceof Quiet quiet && quiet.observation().lacking().isEmpty();
  }

  /** The network became quiet, apart from timers, and the assertions were evaluated. */
  record Quiet(Observer.Observation observation, int splits) implements RunOutcome {}

  /** The run ended early, for this reason. */
  record Stopped(String reason, int splits) implements RunOutcome {}
}
