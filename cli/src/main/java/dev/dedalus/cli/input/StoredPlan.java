package dev.dedalus.cli.input;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.syntax.SourceText;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A plan that was written to a file ({@code dedalus plan}, {@code kubectl dedalus explain}). */
public final class StoredPlan {
  /** How plans begin, and no manifest does. */
  private static final Pattern START = Pattern.compile("\\s*\\{\\s*\"format\"\\s*:");

  private StoredPlan() {}

  /** Warns of a plan that would be refused as a new one, and of an incomplete search. */
  public static void warn(Plan plan, Terminal terminal) {
    Stream.of(plan.warning().stream(), plan.truncation().stream(), plan.internalErrors().stream())
        .flatMap(warnings -> warnings)
        .forEach(warning -> terminal.errors().println("warning: " + warning));
  }

  /**
   * Rejects a plan without a cost estimate.
   *
   * @param action what needs the estimate, to follow "cannot"
   */
  public static void requireEstimate(Plan plan, String action) throws CommandException {
    if (!plan.predicted().isEstimated()) {
      throw CommandException.input(
          "cannot "
              + action
              + ", because a node fails in the cost simulation; "
              + plan.truncation()
                  .map(_ -> "see docs/errors/DED-0704.md")
                  .orElse("`dedalus plan` without --base shows the cause"));
    }
  }

  /** What a plan was made for. */
  public static Inputs inputs(Plan plan) {
    return inputs(plan.program().source().name(), plan);
  }

  /** The same for a protocol whose name may differ from its program's. */
  public static Inputs inputs(String name, Plan plan) {
    return new Inputs(name, plan.program(), plan.workload(), plan.goals());
  }

  /**
   * The plan of a file; empty if it holds something else.
   *
   * @throws CommandException if it is a plan that does not hold
   */
  public static Optional<Plan> read(SourceText source) throws CommandException {
    if (!START.matcher(source.text()).lookingAt()) {
      return Optional.empty();
    }
    try {
      return Optional.of(PlanJson.read(source.text()));
    } catch (PlanFormatException e) {
      throw CommandException.input(source.name() + " is not a valid plan: " + e.getMessage());
    }
  }
}
