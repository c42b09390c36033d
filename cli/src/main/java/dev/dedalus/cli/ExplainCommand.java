package dev.dedalus.cli;

import dev.dedalus.cli.analyze.AnalysisReport;
import dev.dedalus.cli.input.StoredPlan;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.table.Explanation;
import dev.dedalus.cli.table.ExplanationOptions;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.process.ExitStatus;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
      "  dedalus explain --analyze voting-small",
      "",
      "If the goals are unreachable, the command explains the best plan and exits with status 1."
    })
final class ExplainCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final RunningProtocols running;

  @Mixin private SourceArguments source = new SourceArguments();
  @ArgGroup private PlanOptions choice = new PlanOptions();

  @Mixin private ExplanationOptions output = new ExplanationOptions();

  @Option(
      names = "--analyze",
      description =
          "Observe a running local protocol for ten seconds, and compare its load with its plan."
              + " Its name can replace MANIFEST.")
  private boolean analyze;

  ExplainCommand(Terminal terminal, RunningProtocols running) {
    this.running = running;
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws CommandException {
    return analyze ? analyze() : explain();
  }

  private int analyze() throws CommandException {
    AnalysisReport.check(output.format());
    if (choice.base() || choice.steps().isPresent() || !source.parameters().isEmpty()) {
      throw CommandException.usage("--analyze uses the running plan; omit --base, --steps and -p");
    }
    LocalObservation seen = Files.isRegularFile(source.file()) ? observeManifest() : observeName();
    terminal.print(AnalysisReport.of(seen.deployment(), seen.load(), output.format()));
    return ExitStatus.DONE;
  }

  private LocalObservation observeManifest() throws CommandException {
    Inputs read =
        new ProgramLoader(terminal, source, output.format().ofErrors())
            .read()
            .orElseThrow(() -> CommandException.input("cannot analyze " + source.file()));
    Inputs inputs = source.profiled(read);
    return observe(inputs.name(), inputs.profile()).with(inputs);
  }

  /** A running protocol does not know the profile and the cost factors of its manifest. */
  private LocalObservation observeName() throws CommandException {
    MachineProfile profile = source.profile().orElse(MachineProfile.SHIPPED);
    LocalObservation seen = observe(source.file().toString(), profile);
    Plan plan = seen.deployment().plan();
    if (!Planner.reestimate(plan, plan.workload(), plan.goals(), profile)
        .predicted()
        .equals(plan.predicted())) {
      throw CommandException.usage(
          source.file()
              + " was planned with other costs; give its manifest instead of its name, and any --profile");
    }
    return seen;
  }

  private LocalObservation observe(String name, MachineProfile profile) throws CommandException {
    LocalObservation seen = LocalObservation.of(running, name, profile, terminal);
    StoredPlan.requireEstimate(seen.deployment().plan(), "analyze this program");
    return seen;
  }

  private int explain() throws CommandException {
    Optional<ProgramLoader.Prepared> prepared =
        new ProgramLoader(terminal, source, output.format().ofErrors()).explainable(choice);
    boolean enough = prepared.filter(ProgramLoader.Prepared::isEnough).isPresent();
    if (prepared.isPresent() && (enough || output.format() != Explanation.Format.json)) {
      ProgramLoader.Prepared found = prepared.get();
      StoredPlan.requireEstimate(found.plan(), "explain the costs of this program");
      terminal.print(
          Explanation.of(
              found.plan(), found.inputs().profile(), found.texts(), found.advice(), output));
    }
    return enough ? ExitStatus.DONE : ExitStatus.WRONG_INPUT;
  }
}
