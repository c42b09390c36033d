package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.backup.LostQuorum;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.cli.running.BackupTarget;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Plan;
import dev.dedalus.transfer.Backup;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus backup}. */
@Command(
    name = "backup",
    description = {
      "Backs up the durable state of a running protocol to a local file or to S3.",
      "The protocol keeps running, apart from a brief pause. The backup includes every "
          + "request that was answered before the backup started."
    },
    footer = {
      "",
      "Examples:",
      "  kubectl dedalus backup twopc -o twopc.backup",
      "",
      "An S3 URL needs the environment variables DEDALUS_S3_ENDPOINT, DEDALUS_S3_ACCESS_KEY_ID and "
          + "DEDALUS_S3_SECRET_ACCESS_KEY.",
      "",
      "Exits with status 3 if a necessary node cannot be copied or the backup cannot be stored."
    })
final class BackupPodsCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final ClusterOptions cluster;

  @Parameters(paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Mixin private BackupTarget target = new BackupTarget();

  BackupPodsCommand(Terminal terminal, ClusterOptions cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws CommandException {
    target.check();
    try (Cluster connected = cluster.connect()) {
      String active = connected.activePlan(name, CommandException::input);
      Plan plan = connected.wholePlan(active);
      List<String> nodes = Backup.nodes(plan).stream().map(PhysicalNode::name).toList();
      if (nodes.isEmpty()) {
        throw CommandException.input(name + " has no durable state to back up");
      }
      Map<String, Endpoint> ports = connected.transferPorts(active, nodes);
      ProtocolResource protocol = connected.protocol(name);
      if (target.isFromSurvivor()) {
        String uid = protocol.getMetadata().getUid();
        return target.takeFromSurvivors(
            name,
            plan,
            ports,
            new LostQuorum.Kubernetes(connected.namespace(), uid),
            protocol.lineage(),
            terminal);
      }
      return target.take(name, plan, ports, protocol.lineage(), terminal);
    }
  }
}
