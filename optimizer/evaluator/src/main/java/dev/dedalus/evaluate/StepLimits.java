package dev.dedalus.evaluate;

/**
 * The limits that stop a runaway step, as they apply to one arrival at a node without stored rows.
 * {@link #forStep} scales them to an actual step. See "Limits of a step" in docs/write/language.md.
 *
 * @param ticks the number of ticks in a step
 * @param rows the number of rows that a relation may gain in a tick, and of values in a range
 * @param heapBytes the heap space that the rows of a node may fill
 * @param fixed whether the limits are a fixed budget for each step; see {@link #asFixedBudget}
 * @param request the budget of a request, which also determines the work of a step
 */
public record StepLimits(
    long ticks, long rows, long heapBytes, boolean fixed, RequestBudget request) {

  /** The limits of the language: 1,000,000 ticks and 1,000,000 rows. */
  public static final StepLimits STANDARD = new StepLimits(1_000_000, 1_000_000);

  /** No limits, for steps that can be neither skipped nor undone. */
  public static final StepLimits NONE =
      new StepLimits(StepAllowance.UNLIMITED, StepAllowance.UNLIMITED);

  /** The ticks and rows that each stored row adds, so that a request can process a whole store. */
  private static final long PER_STORED_ROW = 4;

  /** The derivations that each recovered row adds to a fixed budget. */
  private static final long FIXED_PER_RECOVERED_ROW = 1_000;

  /** The work of a step with a fixed budget, which takes the reference evaluator a few seconds. */
  private static final long FIXED_WORK = 200_000_000;

  /** Creates limits for this process. The old generation has at least two thirds of the heap. */
  public StepLimits(long ticks, long rows) {
    this(ticks, rows, Runtime.getRuntime().maxMemory() / 3 * 2, false, RequestBudget.STANDARD);
  }

  /**
   * Returns limits that bound the cost of a simulation. They do not grow with the arrivals or the
   * stored rows, and the reference evaluator counts every derivation of a tick against them,
   * including duplicates. Nodes and tests of programs do not use such limits.
   */
  public StepLimits asFixedBudget() {
    return new StepLimits(ticks, rows, heapBytes, true, request);
  }

  /** Returns the same limits for a heap of another size. */
  public StepLimits withHeapBytes(long other) {
    return new StepLimits(ticks, rows, other, fixed, request);
  }

  /** Returns the same limits with another budget for each request. */
  public StepLimits withRequestBudget(RequestBudget other) {
    return new StepLimits(ticks, rows, heapBytes, fixed, other);
  }

  /**
   * Returns the allowance of a step. Each arrival adds the allowance that it would have alone.
   *
   * @param arrivals the number of requests, messages, timers, changes at a gate and initial rows
   * @param storedRows the number of rows that the node retained from the previous step
   */
  public StepAllowance forStep(long arrivals, long storedRows) {
    if (equals(NONE)) {
      return StepAllowance.ANY;
    }
    if (fixed) {
      return new StepAllowance(
          ticks, rows, rows, rows, rows, StepAllowance.UNLIMITED, FIXED_WORK, arrivals, request);
    }
    return new StepAllowance(
        scale(ticks, arrivals, storedRows),
        scale(rows, arrivals, storedRows),
        rows,
        StepAllowance.UNLIMITED,
        rows,
        heapBytes,
        request.stepWork(),
        arrivals,
        request);
  }

  /**
   * Returns the allowance of a first step that starts from recovered rows. It derives again what
   * any number of earlier steps derived, so only its ticks are limited.
   */
  public StepAllowance forRecovery(long recoveredRows) {
    if (fixed) {
      return new StepLimits(
              ticks, rows + FIXED_PER_RECOVERED_ROW * recoveredRows, heapBytes, true, request)
          .forStep(1, 0);
    }
    return StepAllowance.ofTicks(scale(ticks, 1, recoveredRows));
  }

  private static long scale(long limit, long arrivals, long storedRows) {
    long each = Math.min(limit, StepAllowance.UNLIMITED) + PER_STORED_ROW * storedRows;
    return StepAllowance.product(each, Math.max(1, arrivals));
  }
}
