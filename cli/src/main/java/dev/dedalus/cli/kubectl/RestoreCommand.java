package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.running.AlignedCopy;
import dev.dedalus.cli.running.BackupSource;
import dev.dedalus.cli.running.BackupTarget;
import dev.dedalus.cli.running.RuleChangeOption;
import dev.dedalus.cli.running.TemporaryDirectory;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.ClusterRestore;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.BackupFile;
import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus restore}. */
@Command(
    name = "restore",
    description = {
      "Restores a backup into a new protocol.",
      "The protocol's spec.restore must name the backup. Its nodes wait until this command "
          + "has sent them their data. If the command is interrupted, run it again.",
      "If the backup has more shards than the plan, the command sets spec.restore.shards "
          + "and waits for the operator to start a plan with enough shards."
    },
    footer = {
      "",
      "Examples:",
      "  kubectl dedalus restore twopc twopc.backup",
      "",
      "Shards: A backup can be restored into as many shards as it has, or into more. The"
          + " operator cannot read the file, so it first plans from the goals alone. The command"
          + " waits up to five minutes for the pods of a plan with enough shards. If that plan needs"
          + " approval, or the program does not declare `sharded by`, the command exits with status"
          + " 1. Approve the plan or correct the program, and run the command again.",
      "",
      "The volumes of the first plan are empty, and follow spec.durability.whenDeleted. To"
          + " avoid creating them, set spec.restore.shards in the manifest from the start. The"
          + " operator ignores that field once the restore is complete.",
      "",
      "Exits with status 1 if the backup does not match spec.restore or the program, and "
          + "with status 3 if a node is unreachable."
    })
final class RestoreCommand implements Callable<Integer> {
  private final Terminal terminal;
  private final ClusterOptions cluster;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "Backup to restore: a file, or s3://BUCKET/PATH.")
  private String file = "";

  @Mixin private RuleChangeOption ruleChange = new RuleChangeOption();

  RestoreCommand(Terminal terminal, ClusterOptions cluster) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws CommandException {
    try (Cluster connected = cluster.connect()) {
      return restore(connected);
    }
  }

  private int restore(Cluster connected) throws CommandException {
    try (BackupSource source = BackupSource.of(file, terminal);
        BackupFile backup = source.open();
        AlignedCopy aligned = new AlignedCopy(TemporaryDirectory.create(), terminal)) {
      ProtocolResource protocol = connected.protocol(name);
      String id = backup.contents().id();
      requireWanted(protocol.getSpec().path("restore").path(Restore.BACKUP).textValue(), id);
      new OldPods(connected, terminal)
          .requireStopped(backup.contents(), protocol.getMetadata().getUid());
      String active =
          new RestorePlan(connected, name, terminal)
              .await(protocol, backup.contents().sharding().count());
      Plan plan = connected.wholePlan(active);
      var endpoints =
          connected.transferPorts(active, List.copyOf(Backup.hosts(plan.placement()).keySet()));
      ClusterRestore restore =
          new ClusterRestore(
              new RestoreApi(connected, name), protocol, id, active, plan.placement(), endpoints);
      Conversion conversion = restore.conversionOf(backup.archive(), ruleChange.isGiven());
      BackupTarget.warnOfOmissions(backup.contents(), terminal);
      int started =
          restore.isComplete()
              ? restore.release()
              : restore.send(aligned.of(backup, plan.program()).archive(), conversion);
      terminal.print(
          started == 0
              ? name + ": the restore was already complete"
              : name + ": " + started + " nodes have started from the backup");
      return ExitStatus.DONE;
    } catch (SocketException unreachable) {
      throw CommandException.failed(
          Causes.describe(unreachable)
              + "; check the pods with "
              + connected.command("dedalus status " + name)
              + ", and run this command again");
    } catch (IOException e) {
      throw CommandException.input(Causes.describe(e));
    }
  }

  private void requireWanted(@Nullable String wanted, String id) throws CommandException {
    if (wanted == null) {
      throw CommandException.input(
          name
              + " has no spec.restore; to restore this backup, create a new protocol whose spec has"
              + " restore: {backup: \""
              + id
              + "\"}");
    }
    if (!wanted.equals(id)) {
      throw CommandException.input(
          ("%s waits for backup %s, but %s contains backup %s; use the file of the expected"
                  + " backup, or create a new protocol for this file")
              .formatted(name, wanted, file, id));
    }
  }
}
