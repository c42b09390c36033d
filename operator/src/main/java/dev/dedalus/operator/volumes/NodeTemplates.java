package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetched;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Completes the StatefulSets of nodes with the parts that depend on the cluster's state.
 *
 * @param existing the protocol's own StatefulSets
 * @param settings apply to StatefulSets that do not exist yet
 */
public record NodeTemplates(List<StatefulSet> existing, ClaimSettings settings) {
  /** An entry that every volume record has. */
  public static final String REQUIRED_RECORD = VolumeRecord.CLAIMS;

  private static final String VOLUME = "storage-records";
  private static final String DIRECTORY = "/etc/dedalus-storage";

  /**
   * How long a node may take to recover its state before it serves {@code /healthz}. A recovery
   * that the kubelet interrupts starts over, so a node that needs longer would never start.
   */
  private static final int RECOVERY_SECONDS_MAX = 3_600;

  /** Derives the templates from the volumes of the active plan. */
  public static NodeTemplates of(ObservedVolumes observed, Fetched fetched, Blueprint active) {
    VolumeSet volumes = VolumeSet.of(active);
    return new NodeTemplates(
        fetched.ownSets(),
        ClaimSettings.of(
            active.spec().durability(),
            volumes,
            observed.claims(),
            observed.record(volumes),
            fetched.ownSets()));
  }

  /** Returns any object other than a StatefulSet with volumes unchanged. */
  public HasMetadata complete(HasMetadata object) {
    if (!(object instanceof StatefulSet desired)
        || desired.getSpec().getVolumeClaimTemplates().isEmpty()) {
      return object;
    }
    String name = desired.getMetadata().getName();
    String volumeSet = template(desired).getMetadata().getName();
    Optional<StatefulSet> actual =
        existing.stream()
            .filter(set -> set.getMetadata().getName().equals(name))
            .filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty())
            .findFirst();
    StatefulSet sized =
        withSettings(desired, actual.map(set -> ClaimSettings.of(template(set))).orElse(settings));
    return withRecoveryTime(withRecord(sized, volumeSet));
  }

  static PersistentVolumeClaim template(StatefulSet set) {
    return set.getSpec().getVolumeClaimTemplates().getFirst();
  }

  private static StatefulSet withSettings(StatefulSet set, ClaimSettings settings) {
    if (settings.match(new Claim(template(set)))) {
      return set;
    }
    return new StatefulSetBuilder(set)
        .editSpec()
        .editFirstVolumeClaimTemplate()
        .editSpec()
        .withStorageClassName(settings.storageClass())
        .editResources()
        .addToRequests(Claim.STORAGE, settings.size())
        .endResources()
        .endSpec()
        .endVolumeClaimTemplate()
        .endSpec()
        .build();
  }

  private static StatefulSet withRecoveryTime(StatefulSet set) {
    return new StatefulSetBuilder(set)
        .editSpec()
        .editTemplate()
        .editSpec()
        .editFirstContainer()
        .editStartupProbe()
        .withPeriodSeconds(1)
        .withFailureThreshold(RECOVERY_SECONDS_MAX)
        .endStartupProbe()
        .endContainer()
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }

  /** The mount is optional, because the target of a migration has no record before the commit. */
  private static StatefulSet withRecord(StatefulSet set, String volumeSet) {
    String protocol = set.getMetadata().getLabels().getOrDefault(ObjectLabels.PROTOCOL, "");
    return new StatefulSetBuilder(set)
        .editSpec()
        .editTemplate()
        .editSpec()
        .addNewVolume()
        .withName(VOLUME)
        .withNewConfigMap()
        .withName(VolumeRecord.name(protocol, volumeSet))
        .withOptional(true)
        .endConfigMap()
        .endVolume()
        .editFirstContainer()
        .addNewVolumeMount()
        .withName(VOLUME)
        .withMountPath(DIRECTORY)
        .withReadOnly(true)
        .endVolumeMount()
        .addNewEnv()
        .withName(StorageRecords.VARIABLE)
        .withValue(DIRECTORY)
        .endEnv()
        .endContainer()
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }
}
