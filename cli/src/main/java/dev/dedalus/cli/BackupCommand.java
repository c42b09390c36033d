package dev.dedalus.cli;

import dev.dedalus.admin.backup.LostQuorum;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.admin.s3.Lineage;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.cli.local.LocalLineage;
import dev.dedalus.cli.local.TransferPorts;
import dev.dedalus.cli.running.BackupTarget;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dedalus backup}. */
@Command(
    name = "backup",
    description = {
      "Backs up the durable state of a running local protocol to a file or to S3.",
      "The protocol keeps running, apart from a brief pause. The backup includes every "
          + "request that was answered before the backup started."
    },
    footer = {
      "",
      "Examples:",
      "  dedalus backup twopc -o twopc.backup",
      "  dedalus backup twopc -o s3://backups/twopc/",
      "  dedalus run --data copy --restore twopc.backup crds/samples/twopc.yaml",
      "",
      "An S3 URL needs the environment variables DEDALUS_S3_ENDPOINT, DEDALUS_S3_ACCESS_KEY_ID and "
          + "DEDALUS_S3_SECRET_ACCESS_KEY.",
      "",
      "Exits with status 3 if a necessary node cannot be copied or the backup cannot be stored."
    })
final class BackupCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final RunningProtocols running;

  @Parameters(
      paramLabel = "NAME",
      description =
          "Name of the local protocol, as printed by 'dedalus run'. With --from-survivor, it can also be"
              + " the data directory of a stopped protocol.")
  private String name = "";

  @Mixin private BackupTarget target = new BackupTarget();

  BackupCommand(Terminal terminal, RunningProtocols running) {
    this.terminal = terminal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    target.check();
    if (target.isFromSurvivor() && running.find(name).isEmpty() && new File(name).isDirectory()) {
      return target.takeFromDirectory(Path.of(name), terminal);
    }
    RunningProtocol.Reach reach = running.requireNodes(name, terminal).reach();
    if (reach.copyPorts().isEmpty()) {
      throw CommandException.input(name + " has no durable state to back up");
    }
    try {
      Path plan = reach.plan().orElseThrow();
      Map<String, Endpoint> ports = TransferPorts.of(plan, reach.copyPorts());
      Lineage lineage = LocalLineage.read(Objects.requireNonNull(plan.getParent()));
      return target.isFromSurvivor()
          ? target.takeFromSurvivors(
              name, PlanFile.read(plan), ports, new LostQuorum.LocalRun(), lineage, terminal)
          : target.take(name, PlanFile.read(plan), ports, lineage, terminal);
    } catch (IOException ended) {
      throw RunningProtocols.failure(name, ended);
    }
  }
}
