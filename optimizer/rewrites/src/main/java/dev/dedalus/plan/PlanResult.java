package dev.dedalus.plan;

import dev.dedalus.rewrite.Refusal;

/** The result of planning. */
public sealed interface PlanResult {
  /** A plan that meets all goals. */
  record Planned(Plan plan) implements PlanResult {}

  /**
   * The goals cannot be met.
   *
   * @param goal the field of the goals, such as {@code maxPods}
   * @param message one sentence that names the limit
   * @param help what to change
   * @param helpWithoutEdits what to change if the user cannot edit the program
   * @param best the best plan that was found
   */
  record Unreachable(String goal, String message, String help, String helpWithoutEdits, Plan best)
      implements PlanResult {
    /** Creates a result whose help concerns only the goals. */
    public Unreachable(String goal, String message, String help, Plan best) {
      this(goal, message, help, help, best);
    }
  }

  /**
   * A listed step is not admissible.
   *
   * @param number of the step, from 1
   */
  record StepRefused(int number, Refusal refusal) implements PlanResult {}
}
