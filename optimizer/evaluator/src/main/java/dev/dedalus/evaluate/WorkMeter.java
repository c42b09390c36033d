package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.PlainRule;

/**
 * Counts the work of a step and of the request within it, for both engines. A <em>visit</em> is one
 * iteration of a loop in a rule, or {@link #BYTES_PER_VISIT} bytes of a value. <em>Work</em> is the
 * number of visits plus surcharges for slow operations, and so approximates time.
 *
 * <p>A limit is exceeded only if the work is above a fixed amount, and the visits are also more
 * than a few passes over the node's data. Linear work therefore succeeds at any size.
 */
public final class WorkMeter {
  /** The bytes of a value that count as one row. */
  public static final int BYTES_PER_VISIT = 32;

  /** The work between two checks of the limits. */
  private static final long INTERVAL = 16_384;

  /**
   * Each arrival and tick of a step may make a rule's passes over the data, within these bounds.
   */
  private static final long STEP_RULES_MIN = 32;

  private static final long STEP_RULES_MAX = 4_096;

  /** What an engine knows about its rows. */
  public interface Gauge {
    /** Returns the visits of one pass over all rows and values. This may be slow. */
    long dataSize();

    /** Returns the surcharges of this step that the engine has counted by itself. */
    default long surcharge() {
      return 0;
    }

    /** Checks the engine's own limits. It is called at intervals of work. */
    default void check() {}
  }

  private final LimitErrors errors;
  private final Gauge gauge;
  private final int workPerVisit;
  private StepAllowance allowance = StepAllowance.ANY;
  private int rule = PlainRule.UNCOUNTED;

  /** The work until the next check. The step has made {@code granted - fuel} visits. */
  private long fuel;

  private long granted;
  private long surcharge;
  private long ticks;

  /** The request's percentage of the budget, or 0 outside a request. */
  private long percent;

  private long workBeforeRequest;
  private long visitsBeforeRule;
  private boolean suspended;

  /**
   * Creates a meter without limits.
   *
   * @param workPerVisit 1 for compiled rules, and more for a slower engine
   */
  public WorkMeter(LimitErrors errors, Gauge gauge, int workPerVisit) {
    this.errors = errors;
    this.gauge = gauge;
    this.workPerVisit = workPerVisit;
  }

  /** Starts counting for a step. */
  public void startStep(StepAllowance ofStep) {
    allowance = ofStep;
    fuel = interval();
    granted = fuel;
    surcharge = 0;
    ticks = 0;
    percent = 0;
    rule = PlainRule.UNCOUNTED;
  }

  /** Replaces the allowance of the running step by a larger one. */
  public void raise(StepAllowance larger) {
    allowance = larger;
  }

  private long interval() {
    return Math.min(INTERVAL, allowance.request().work() / 256);
  }

  /** Counts a tick. */
  public void endTick() {
    ticks++;
  }

  /** Records the number of the rule that runs from now on. */
  public void enter(int number) {
    rule = number;
  }

  /** Returns the number of the rule that ran last. Another thread may get an earlier one. */
  public int rule() {
    return rule;
  }

  /**
   * Counts one iteration of a loop.
   *
   * @throws StepException if the step or the request has exceeded a limit
   */
  public void visit() {
    if (--fuel < 0) {
      check();
    }
  }

  /** Like {@link #visit()}, for several iterations and a surcharge. */
  public void visit(long visits, long extra) {
    surcharge += extra;
    granted -= extra;
    fuel -= visits + extra;
    if (fuel < 0) {
      check();
    }
  }

  private long visits() {
    return granted - fuel;
  }

  /** Returns the units of work of the current or the last step. */
  public long work() {
    return workPerVisit * visits() + surcharge + gauge.surcharge();
  }

  /** Whether the step has done so much work that further requests should wait for the next. */
  public boolean isStepFull() {
    return work() > Math.min(allowance.request().work(), RequestBudget.STANDARD.work()) / 2;
  }

  /** Starts a request with a positive percentage of the budget. */
  public void startRequest(long ofBudget) {
    percent = ofBudget;
    suspended = false;
    workBeforeRequest = work();
    startRule();
  }

  /** Gives the next rule of the request its own passes over the data. */
  public void startRule() {
    visitsBeforeRule = visits();
  }

  /** Sets whether the following work belongs to other rules than the request's. */
  void suspendRequest(boolean suspends) {
    if (suspends != suspended) {
      suspended = suspends;
      workBeforeRequest += suspends ? -work() : work();
      visitsBeforeRule += suspends ? -visits() : visits();
    }
  }

  /** Ends a request that has finished. */
  public void endRequest() {
    percent = 0;
  }

  /** Ends an abandoned request, whose work must not fail the rest of the step. */
  public void abandonRequest() {
    surcharge -= work() - workBeforeRequest;
    endRequest();
  }

  private void check() {
    granted = visits() + interval();
    fuel = interval();
    gauge.check();
    if (percent > 0 && !suspended) {
      checkRequest();
    }
    if (work() > allowance.work() && visits() > stepPasses() * gauge.dataSize()) {
      throw errors.work(allowance.work(), rule);
    }
  }

  private long stepPasses() {
    return allowance.isFixed()
        ? 0
        : RequestBudget.PASSES
            * Math.min(STEP_RULES_MAX, STEP_RULES_MIN + allowance.arrivals() + ticks);
  }

  private void checkRequest() {
    long workMax = RequestBudget.share(allowance.request().work(), percent);
    long passes = RequestBudget.share(allowance.request().passes(), percent);
    if (work() - workBeforeRequest > workMax
        && visits() - visitsBeforeRule > StepAllowance.product(passes, gauge.dataSize())) {
      throw errors.requestWork(workMax);
    }
  }
}
