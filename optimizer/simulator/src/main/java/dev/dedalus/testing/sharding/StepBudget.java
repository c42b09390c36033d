package dev.dedalus.testing.sharding;

/** Counts the simulated steps of a whole check, and ends the check when there are too many. */
final class StepBudget {
  private final long limit;
  private long used;

  StepBudget(long limit) {
    this.limit = limit;
  }

  long used() {
    return used;
  }

  /** Counts one step. */
  void spend() {
    if (++used > limit) {
      throw new ExhaustedException();
    }
  }

  /** Signals that the limit is exceeded. */
  static final class ExhaustedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
