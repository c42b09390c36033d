package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.QueryPort;
import dev.dedalus.cli.query.QueryOptions;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.plan.Plan;
import dev.dedalus.transfer.Backup;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus query}. */
@Command(
    name = "query",
    description = {
      "Prints the stored rows of a running protocol that match a query.",
      "The command needs the permissions of a backup, and causes the same brief pause."
    },
    footer = {
      "",
      "Example:",
      "  kubectl dedalus query users people --output csv",
      "",
      QueryOptions.EXIT_STATUSES
    })
final class QueryPodsCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final ClusterOptions cluster;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Mixin private QueryOptions query = new QueryOptions();

  QueryPodsCommand(Terminal terminal, ClusterOptions cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws CommandException {
    try (Cluster connected = cluster.connect()) {
      String active = connected.activePlan(name, CommandException::failed);
      Plan plan = connected.wholePlan(active);
      Map<String, Endpoint> ports =
          connected.endpoints(
              active, List.copyOf(Backup.hosts(plan.placement()).keySet()), QueryPort.POD_PORT);
      return QueryOptions.run(name, scratch -> query.onNodes(plan, ports, scratch, terminal));
    }
  }
}
