package dev.dedalus.crds.resource;

import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.backup.LostQuorum;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The protocol from whose survivors a backup was made. Its servers could regain their quorum, so no
 * restore may start while its pods can still run.
 *
 * @param backup the backup's ID
 */
public record SurvivorOrigin(String backup, String namespace, String name, String uid) {
  /** The protocol of that name, if it exists, and the pods that are labelled with that name. */
  public record Workload(Optional<ProtocolResource> protocol, List<Pod> pods) {}

  /** Returns the origin of a backup from survivors on Kubernetes, and otherwise empty. */
  public static Optional<SurvivorOrigin> of(BackupManifest backup) {
    return backup.lostQuorum().map(LostQuorum::origin).orElse(null)
            instanceof LostQuorum.Kubernetes(String namespace, String uid)
        ? Optional.of(new SurvivorOrigin(backup.id(), namespace, backup.protocol(), uid))
        : Optional.empty();
  }

  /**
   * Returns the evidence that the origin has not stopped, with the remedy.
   *
   * @param target the UID of the protocol that receives the backup
   */
  public Optional<String> obstacle(Workload found, String target) {
    // A recreated protocol of that name adopts the old volumes, unless it restores this backup.
    Predicate<ProtocolResource> isOrigin =
        one -> uid.equals(one.getMetadata().getUid()) || !restoresThis(one, target);
    if (found
        .protocol()
        .filter(isOrigin)
        .filter(one -> !one.getSpec().path("hibernated").asBoolean())
        .isPresent()) {
      return Optional.of(
          "it is still active in namespace " + namespace + "; hibernate or delete it");
    }
    // A new protocol of the same name gives its pods the same labels.
    Instant recreated =
        found.protocol().filter(isOrigin.negate()).map(SurvivorOrigin::created).orElse(Instant.MAX);
    return found.pods().stream()
        .filter(pod -> !Set.of("Succeeded", "Failed").contains(pod.getStatus().getPhase()))
        .filter(pod -> created(pod).isBefore(recreated))
        .findFirst()
        .map(pod ->
            "its pod %s still exists in namespace %s; wait until it is gone"
                .formatted(pod.getMetadata().getName(), namespace));
  }

  private boolean restoresThis(ProtocolResource protocol, String target) {
    return protocol.getMetadata().getUid().equals(target)
        || protocol.getSpec().at("/restore/backup").asText().equals(backup);
  }

  private static Instant created(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }
}
