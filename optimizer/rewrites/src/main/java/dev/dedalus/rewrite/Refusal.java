package dev.dedalus.rewrite;

import java.util.List;

/**
 * The reason why a rewrite does not apply.
 *
 * @param rewrite the name of the rewrite
 * @param component the part on which it was tried
 * @param rules the ids of the rules that were to move; empty for a partitioning
 * @param condition the short name of the violated precondition, such as {@code independence},
 *     {@code functional}, {@code S1}, {@code S4} or {@code key}
 * @param literal the violating literal, head or column as it appears in the program; may be empty
 * @param line its line in the program's own text; 0 for generated and included rules
 * @param message one sentence. For an included rule it ends with the file and line, because
 *     released nodes reject a plan with an additional field.
 * @param wouldHelp whether the planner found that the plan would be better without this refusal
 */
public record Refusal(
    String rewrite,
    String component,
    List<String> rules,
    String condition,
    String literal,
    int line,
    String message,
    boolean wouldHelp)
    implements Verdict {
  /** The condition of a candidate that the planner has dropped because of its own error. */
  public static final String INTERNAL_ERROR = "internal-error";

  /** The condition that reports a truncated cost simulation. */
  public static final String SIMULATION_LIMIT = "simulation-limit";

  public Refusal {
    rules = List.copyOf(rules);
  }

  /** Returns a copy with the given value of {@code wouldHelp}. */
  public Refusal helping(boolean helps) {
    return new Refusal(rewrite, component, rules, condition, literal, line, message, helps);
  }
}
