package dev.dedalus.cli;

import dev.dedalus.cli.terminal.CommandException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select a plan, which by default is the best one for the goals. */
final class PlanOptions {
  @Option(names = "--base", description = "Use the unoptimized program, without rewrites.")
  private boolean base;

  @Option(
      names = "--steps",
      paramLabel = "FILE",
      description =
          "Apply exactly the rewrite steps in this JSON list. The precondition of each step"
              + " is still checked.")
  private Optional<Path> steps = Optional.empty();

  /** Creates the default options. */
  PlanOptions() {}

  /** Exactly these steps; the best plan for the goals if there are none. */
  PlanOptions(Optional<Path> steps) {
    this.steps = steps;
  }

  /** Rejects these options for a file that already holds a plan. */
  void requireNone(Path file) throws CommandException {
    if (base || steps.isPresent()) {
      throw CommandException.usage(
          file + " is already a plan; use --base and --steps with a manifest or a program");
    }
  }

  boolean base() {
    return base;
  }

  Optional<Path> steps() {
    return steps;
  }
}
