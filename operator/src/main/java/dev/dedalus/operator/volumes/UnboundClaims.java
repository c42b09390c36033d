package dev.dedalus.operator.volumes;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Explains why claims have no volume, from the events of the volume controller. */
final class UnboundClaims {
  /** How long a provisioner may retry a failure before the status reports it. */
  private static final Duration GRACE = Duration.ofSeconds(30);

  private UnboundClaims() {}

  /** Returns a problem for each pod that waits for a claim whose provisioning has failed. */
  static List<PodProblem> of(VolumeApi api, Fetched fetched, Instant now) {
    boolean hasUnschedulablePod = fetched.problems().stream().anyMatch(PodProblem::noHost);
    Map<String, Claim> byPod = new TreeMap<>();
    for (StatefulSet set : fetched.ownSets()) {
      for (Claim claim : api.claims()) {
        if (!StatefulSetState.of(set).isSettled()
            && !claim.isBound()
            && claim.isUsedBy(set)
            && ((claim.storageClass() != null && isOverdue(claim, now)) || hasUnschedulablePod)) {
          int prefix = NodeTemplates.template(set).getMetadata().getName().length() + 1;
          byPod.put(claim.name().substring(prefix), claim);
        }
      }
    }
    List<Event> events = byPod.isEmpty() ? List.of() : api.claimEvents();
    List<PodProblem> problems = new ArrayList<>();
    byPod.forEach((pod, claim) ->
        events.stream()
            .filter(event -> claim.uid().equals(event.getRegarding().getUid()))
            .filter(event ->
                "ProvisioningFailed".equals(event.getReason())
                    || "FailedBinding".equals(event.getReason()))
            .findFirst()
            .ifPresent(event -> problems.add(problem(pod, claim, event))));
    return problems;
  }

  private static boolean isOverdue(Claim claim, Instant now) {
    return now.isAfter(
        Instant.parse(claim.resource().getMetadata().getCreationTimestamp()).plus(GRACE));
  }

  private static PodProblem problem(String pod, Claim claim, Event event) {
    return new PodProblem(
        pod,
        Optional.of(Reason.VolumeUnbound),
        ("the PersistentVolumeClaim %s (StorageClass: %s) has no volume: %s. Correct"
                + " spec.durability.storageClassName, or the StorageClass")
            .formatted(
                claim.name(),
                Objects.requireNonNullElse(claim.storageClass(), "none"),
                event.getNote()));
  }
}
