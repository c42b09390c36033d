package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.backup.LostQuorum;
import dev.dedalus.cli.running.OldProcesses;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.resource.ProtocolResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps a backup from survivors from being restored while the pods of its protocol can still run.
 */
record OldPods(Cluster cluster, Terminal terminal) {
  /** Refuses a restore beside the backup's origin. Other backups pass. */
  void requireStopped(BackupManifest backup) throws CommandException {
    switch (backup.lostQuorum().map(LostQuorum::origin).orElse(null)) {
      case null -> {}
      case LostQuorum.Kubernetes origin -> requireStopped(backup, origin);
      case LostQuorum.LocalRun _, LostQuorum.Directory _ ->
          OldProcesses.warnUnchecked(backup, "it ran locally", terminal);
    }
  }

  private void requireStopped(BackupManifest backup, LostQuorum.Kubernetes origin)
      throws CommandException {
    Optional<Cluster.Workload> found = cluster.workload(origin.namespace(), backup.protocol());
    if (found.isEmpty()) {
      OldProcesses.warnUnchecked(
          backup,
          "it needs get on dedalusprotocols and list on pods in namespace " + origin.namespace(),
          terminal);
      return;
    }
    // A recreated protocol of that name adopts the old volumes, unless it restores this backup.
    Predicate<ProtocolResource> isOrigin =
        one ->
            origin.uid().equals(one.getMetadata().getUid())
                || !one.getSpec().at("/restore/backup").asText().equals(backup.id());
    Optional<ProtocolResource> protocol = found.get().protocol();
    if (protocol
        .filter(isOrigin)
        .filter(one -> !one.getSpec().path("hibernated").asBoolean())
        .isPresent()) {
      throw OldProcesses.refusal(
          backup,
          "it is still active in namespace " + origin.namespace() + "; hibernate or delete it");
    }
    // A new protocol of the same name gives its pods the same labels.
    Instant recreated =
        protocol.filter(isOrigin.negate()).map(OldPods::created).orElse(Instant.MAX);
    for (Pod pod : found.get().pods()) {
      boolean hasExited = Set.of("Succeeded", "Failed").contains(pod.getStatus().getPhase());
      if (!hasExited && created(pod).isBefore(recreated)) {
        throw OldProcesses.refusal(
            backup,
            "its pod %s still exists in namespace %s; wait until it is gone"
                .formatted(pod.getMetadata().getName(), origin.namespace()));
      }
    }
  }

  private static Instant created(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }
}
