package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetched;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Completes the StatefulSets of nodes with the parts that depend on the cluster's state.
 *
 * @param existing the protocol's own StatefulSets
 * @param settings apply to StatefulSets that do not exist yet
 * @param unmounted a missing StatefulSet whose pods still run and do not mount the record
 */
public record NodeTemplates(
    List<StatefulSet> existing, ClaimSettings settings, Optional<String> unmounted) {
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
            fetched.ownSets()),
        observed
            .record(volumes)
            .filter(record -> record.get(VolumeRecord.REPLACING_UNMOUNTED).isPresent())
            .flatMap(record -> record.get(VolumeRecord.REPLACING)));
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
    // Changing the template restarts the pods, so that waits until a new image restarts them.
    boolean mounts =
        actual
            .map(set -> mountsRecord(set) || !image(set).equals(image(desired)))
            .orElse(!unmounted.equals(Optional.of(name)));
    StatefulSet sized =
        withSettings(desired, actual.map(set -> ClaimSettings.of(template(set))).orElse(settings));
    return mounts ? withRecoveryTime(withRecord(sized, volumeSet)) : sized;
  }

  static PersistentVolumeClaim template(StatefulSet set) {
    return set.getSpec().getVolumeClaimTemplates().getFirst();
  }

  static boolean mountsRecord(StatefulSet set) {
    return mountsRecord(set.getSpec().getTemplate().getSpec());
  }

  static boolean mountsRecord(PodSpec pod) {
    return pod.getVolumes().stream().anyMatch(volume -> volume.getName().equals(VOLUME));
  }

  /** Returns the node image of a StatefulSet. */
  public static String image(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage();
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
