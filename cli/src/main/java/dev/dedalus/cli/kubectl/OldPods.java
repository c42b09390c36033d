package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.cli.running.OldProcesses;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.resource.SurvivorOrigin;
import java.util.Optional;

/**
 * Keeps a backup from survivors from being restored while the pods of its protocol can still run.
 */
record OldPods(Cluster cluster, Terminal terminal) {
  /**
   * Refuses a restore beside the backup's origin. Other backups pass.
   *
   * @param target the UID of the protocol that receives the backup
   */
  void requireStopped(BackupManifest backup, String target) throws CommandException {
    Optional<SurvivorOrigin> origin = SurvivorOrigin.of(backup);
    if (origin.isEmpty()) {
      backup
          .lostQuorum()
          .ifPresent(_ -> OldProcesses.warnUnchecked(backup, "it ran locally", terminal));
      return;
    }
    String namespace = origin.get().namespace();
    Optional<SurvivorOrigin.Workload> found = cluster.workload(namespace, backup.protocol());
    if (found.isEmpty()) {
      OldProcesses.warnUnchecked(
          backup,
          "it needs get on dedalusprotocols and list on pods in namespace " + namespace,
          terminal);
      return;
    }
    Optional<String> obstacle = origin.get().obstacle(found.get(), target);
    if (obstacle.isPresent()) {
      throw OldProcesses.refusal(backup, obstacle.get());
    }
  }
}
