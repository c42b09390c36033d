package dev.dedalus.cli.kubectl;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.cli.analyze.AnalysisReport;
import dev.dedalus.cli.input.StoredPlan;
import dev.dedalus.cli.table.Explanation;
import dev.dedalus.cli.table.ExplanationOptions;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.inputs.ManifestProfile;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus explain}. */
@Command(
    name = "explain",
    description = {
      "Shows a plan, its speed-up and its bottleneck, and explains why.",
      "The command explains the plan that awaits approval or, if there is none, the active "
          + "plan. The output has the same form as that of 'dedalus explain'."
    },
    footer = {
      "",
      "Examples:",
      "  kubectl dedalus explain voting-small",
      "  kubectl dedalus explain voting-small --analyze",
      "  kubectl dedalus explain voting-small --output html > plan.html",
      "  kubectl dedalus explain voting-small --output json > plan.json"
    })
final class ExplainPlanCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final ClusterOptions cluster;

  @Parameters(paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Option(
      names = "--plan",
      paramLabel = "NAME",
      description = "Explain this DedalusPlan of the protocol instead.")
  private Optional<String> plan = Optional.empty();

  @Option(
      names = "--analyze",
      description =
          "Observe the pods for ten seconds, and compare their load with the active plan.")
  private boolean analyze;

  @Mixin private ExplanationOptions output = new ExplanationOptions();

  ExplainPlanCommand(Terminal terminal, ClusterOptions cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws CommandException {
    return analyze ? analyze() : explain();
  }

  private int analyze() throws CommandException {
    AnalysisReport.check(output.format());
    if (plan.isPresent()) {
      throw CommandException.usage("--analyze uses the active plan; omit --plan");
    }
    try (Cluster connected = cluster.connect()) {
      PodObservation seen = PodObservation.of(connected, name, profile(connected));
      terminal.print(AnalysisReport.of(seen.deployment(), seen.load(), output.format()));
      return ExitStatus.DONE;
    }
  }

  private int explain() throws CommandException {
    try (Cluster connected = cluster.connect()) {
      Plan whole = connected.wholePlan(PlanOfProtocol.choose(connected, name, plan));
      StoredPlan.warn(whole, terminal);
      StoredPlan.requireEstimate(whole, "explain the costs of this program");
      boolean isAsStored = plan.isPresent() || output.format() == Explanation.Format.json;
      terminal.print(
          Explanation.of(
              isAsStored ? whole : CurrentInputs.of(whole, connected.protocol(name)),
              profile(connected),
              Optional.of(ProgramTexts.of(whole.program())),
              Optional.empty(),
              output));
      return ExitStatus.DONE;
    }
  }

  private MachineProfile profile(Cluster connected) throws CommandException {
    JsonNode spec = connected.protocol(name).getSpec();
    Map<String, JsonNode> fields = new TreeMap<>();
    Map<String, Double> factors = new TreeMap<>();
    if (spec != null) {
      spec.at("/plan/profile").forEachEntry(fields::put);
      spec.at("/plan/costFactors")
          .forEachEntry((key, factor) -> factors.put(key, factor.asDouble(1)));
    }
    try {
      return ManifestProfile.of(fields).withFactors(CostFactors.from(factors));
    } catch (IllegalArgumentException invalid) {
      throw CommandException.input(
          "spec.plan.profile of " + name + " is not a machine profile: " + invalid.getMessage());
    }
  }
}
