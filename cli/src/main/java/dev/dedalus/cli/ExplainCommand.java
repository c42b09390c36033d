package dev.dedalus.cli;

import dev.dedalus.cli.input.StoredPlan;
import dev.dedalus.cli.table.Explanation;
import dev.dedalus.cli.table.ExplanationOptions;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.inputs.ShardedRevision;
import dev.dedalus.process.ExitStatus;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dedalus explain}. */
@Command(
    name = "explain",
    description = "Shows a plan, its speed-up and its bottleneck, and explains why.",
    footer = {
      "",
      "Examples:",
      "  dedalus explain crds/samples/voting-small.yaml",
      "  dedalus explain --details crds/samples/voting-small.yaml",
      "  dedalus explain --output html crds/samples/voting-small.yaml > plan.html",
      "  dedalus explain --steps crds/samples/steps/voting-relay-steps.json"
          + " crds/samples/voting-relay.yaml",
      "",
      "If the goals are unreachable, the command explains the best plan and exits with status 1."
    })
final class ExplainCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private SourceArguments source = new SourceArguments();
  @ArgGroup private PlanOptions choice = new PlanOptions();

  @Mixin private ExplanationOptions output = new ExplanationOptions();

  ExplainCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws CommandException {
    Optional<ProgramLoader.Prepared> prepared =
        new ProgramLoader(terminal, source, output.format().ofErrors()).explainable(choice);
    boolean enough = prepared.filter(ProgramLoader.Prepared::isEnough).isPresent();
    if (prepared.isPresent() && (enough || output.format() != Explanation.Format.json)) {
      ProgramLoader.Prepared found = prepared.get();
      StoredPlan.requireEstimate(found.plan(), "explain the costs of this program");
      terminal.print(
          Explanation.of(
              found.plan(), found.inputs().profile(), found.texts(), found.advice(), output));
      if (enough) {
        found
            .manifest()
            .flatMap(ShardedRevision::hint)
            .ifPresent(hint -> terminal.errors().println("note: " + hint));
      }
    }
    return enough ? ExitStatus.DONE : ExitStatus.WRONG_INPUT;
  }
}
