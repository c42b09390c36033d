package dev.dedalus.cli;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.local.TransferPorts;
import dev.dedalus.cli.running.ComparisonReport;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dedalus compare}. */
@Command(
    name = "compare",
    description = {
      "Checks that the replicas of a running local protocol have the same data.",
      ComparisonReport.DESCRIPTION
    },
    footer = {"", "Example:", "  dedalus compare kv", "", ComparisonReport.EXIT_STATUSES})
final class CompareCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final RunningProtocols running;

  @Parameters(
      paramLabel = "NAME",
      description = "Name of the local protocol, as printed by 'dedalus run'.")
  private String name = "";

  @Mixin private ComparisonReport report = new ComparisonReport();

  CompareCommand(Terminal terminal, RunningProtocols running) {
    this.terminal = terminal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    RunningProtocol.Reach reach = running.requireNodes(name, terminal).reach();
    Path plan = reach.plan().orElseThrow();
    try {
      return report.run(
          name, PlanFile.read(plan), TransferPorts.of(plan, reach.copyPorts()), terminal);
    } catch (IOException ended) {
      throw RunningProtocols.failure(name, ended);
    }
  }
}
