package dev.dedalus.evaluate;

/**
 * The resources that one request may use. See "Budget of a request" in docs/write/replicated.md.
 *
 * @param work the work that any request may do, in the units of {@link WorkMeter}
 * @param bytes the size of the values that a request may write, beyond the size of the stored ones
 * @param passes how often each rule may read all data of the node, even beyond {@code work}
 */
public record RequestBudget(long work, long bytes, int passes) {
  /** The default budget. */
  public static final RequestBudget STANDARD = new RequestBudget(10_000_000, 64 << 20);

  static final int PASSES = 8;

  /** A step may do as much work as this many requests. */
  private static final int REQUESTS_PER_STEP = 64;

  /** Creates a budget that grows with the stored data. */
  public RequestBudget(long work, long bytes) {
    this(work, bytes, PASSES);
  }

  /** Returns the work of a step, which a budget below the default does not lower. */
  long stepWork() {
    return StepAllowance.product(Math.max(work, STANDARD.work), REQUESTS_PER_STEP);
  }

  /** Returns a percentage of a limit. */
  public static long share(long limit, long percent) {
    return StepAllowance.product(limit, percent) / 100;
  }
}
