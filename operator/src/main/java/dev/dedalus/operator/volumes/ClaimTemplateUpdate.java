package dev.dedalus.operator.volumes;

import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Changes the size or the StorageClass in claim templates. Kubernetes does not allow that in place,
 * so this class deletes the StatefulSet, and the next reconcile creates it again.
 *
 * @param volumes those of the active plan
 */
record ClaimTemplateUpdate(
    VolumeApi api, Fetched fetched, VolumeSet volumes, ClaimSettings settings) {

  /**
   * Deletes at most one outdated StatefulSet.
   *
   * @param isIdle whether all objects match the spec and all pods are ready
   */
  void advance(boolean isIdle) {
    List<StatefulSet> sets =
        fetched.ownSets().stream()
            .filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty())
            .toList();
    Optional<String> replacing =
        api.record(volumes).flatMap(one -> one.get(VolumeRecord.REPLACING));
    if (replacing.isPresent()) {
      Optional<StatefulSet> set =
          sets.stream()
              .filter(one -> one.getMetadata().getName().equals(replacing.get()))
              .filter(one -> !one.isMarkedForDeletion())
              .findFirst();
      if (set.isEmpty() && !isIdle) {
        return;
      }
      setReplacing(null);
    }
    if (!settings.isUsable() || sets.stream().anyMatch(StatefulSet::isMarkedForDeletion)) {
      return;
    }
    for (StatefulSet set : sets) {
      if (!settings.match(new Claim(NodeTemplates.template(set))) && hasNoVolume(set)) {
        api.refresh();
        if (hasNoVolume(set)) {
          // No pod of this set has run. The claims are deleted before the set is created again.
          replace(set, DeletionPropagation.FOREGROUND);
          return;
        }
      }
      if ((isIdle && isOutdated(set)) || mayBeRefused(set)) {
        // The new set has the same pod template, so it adopts the running pods without a restart.
        replace(set, DeletionPropagation.ORPHAN);
        return;
      }
    }
  }

  private boolean hasNoVolume(StatefulSet set) {
    return StatefulSetState.of(set).ready() == 0
        && api.claims().stream().noneMatch(claim -> claim.isUsedBy(set) && claim.mayHoldData());
  }

  /**
   * Whether a claim is missing, which a quota may refuse for as long as the template is too large.
   */
  private boolean mayBeRefused(StatefulSet set) {
    return ClaimSettings.of(NodeTemplates.template(set)).size().compareTo(settings.size()) > 0
        && isOutdated(set)
        && api.claims().stream().filter(claim -> claim.isUsedBy(set)).count()
            < set.getSpec().getReplicas()
        && api.claims().stream().noneMatch(claim -> claim.resource().isMarkedForDeletion());
  }

  private boolean isOutdated(StatefulSet set) {
    ClaimSettings actual = ClaimSettings.of(NodeTemplates.template(set));
    int comparison = actual.size().compareTo(settings.size());
    // Only existing volumes can show that the size in a template was never granted.
    boolean hasVolumes = volumes.select(api.claims()).stream().anyMatch(Claim::isBound);
    return comparison < 0
        || (comparison > 0 && hasVolumes)
        || !Objects.equals(actual.storageClass(), settings.storageClass());
  }

  private void replace(StatefulSet set, DeletionPropagation propagation) {
    setReplacing(set);
    api.writer().delete(set, propagation);
  }

  private void setReplacing(@Nullable StatefulSet set) {
    api.update(
        volumes,
        record ->
            record.with(VolumeRecord.REPLACING, set == null ? null : set.getMetadata().getName()));
  }
}
