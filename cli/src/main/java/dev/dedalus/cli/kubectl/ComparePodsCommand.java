package dev.dedalus.cli.kubectl;

import dev.dedalus.cli.running.ComparisonReport;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.plan.Plan;
import dev.dedalus.transfer.Backup;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus compare}. */
@Command(
    name = "compare",
    description = {
      "Checks that the replicas of a running protocol have the same data.",
      ComparisonReport.DESCRIPTION
    },
    footer = {"", "Example:", "  kubectl dedalus compare kv", "", ComparisonReport.EXIT_STATUSES})
final class ComparePodsCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final ClusterOptions cluster;

  @Parameters(paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Mixin private ComparisonReport report = new ComparisonReport();

  ComparePodsCommand(Terminal terminal, ClusterOptions cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws CommandException {
    try (Cluster connected = cluster.connect()) {
      String active = connected.activePlan(name, CommandException::failed);
      Plan plan = connected.wholePlan(active);
      List<String> nodes = List.copyOf(Backup.hosts(plan.placement()).keySet());
      return report.run(name, plan, connected.transferPorts(active, nodes), terminal);
    }
  }
}
