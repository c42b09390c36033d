package dev.dedalus.operator.volumes;

import dev.dedalus.encoding.Json;
import dev.dedalus.operator.apply.ObjectWriter;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A PersistentVolumeClaim of a protocol.
 *
 * @param isLeftOver whether a deleted protocol of the same name owns it
 */
record Claim(PersistentVolumeClaim resource, boolean isLeftOver) {
  /** Marks a claim whose data is outdated, because the protocol has continued on other volumes. */
  static final String ABANDONED = "dedalus.dev/abandoned";

  /** The key of a claim's size in its requests and its capacity. */
  static final String STORAGE = "storage";

  private static final int NAMED_MAX = 6;

  /**
   * The field managers that expand a claim, and that create it from a template. K3s runs the
   * controllers under its own name.
   */
  private static final Set<String> SPEC_WRITERS =
      Set.of(ObjectWriter.FIELD_MANAGER, "kube-controller-manager", "k3s");

  /** The types of conditions, and the values of {@code allocatedResourceStatuses}. */
  private static final Set<String> RESIZE_ERRORS =
      Set.of(
          "ControllerResizeError",
          "NodeResizeError",
          "ControllerResizeInfeasible",
          "NodeResizeInfeasible");

  Claim(PersistentVolumeClaim resource) {
    this(resource, false);
  }

  String name() {
    return resource.getMetadata().getName();
  }

  String uid() {
    return resource.getMetadata().getUid();
  }

  /** False only if the claim has never had a volume and names no source of data. */
  boolean mayHoldData() {
    return isBound()
        || resource.getSpec().getDataSource() != null
        || resource.getSpec().getDataSourceRef() != null
        || resource.getSpec().getSelector() != null;
  }

  boolean isBound() {
    String volume = resource.getSpec().getVolumeName();
    return volume != null && !volume.isEmpty();
  }

  boolean isAbandoned() {
    Map<String, String> annotations = resource.getMetadata().getAnnotations();
    return annotations != null && annotations.containsKey(ABANDONED);
  }

  /** Whether the claim is being deleted, or will be because its owner is gone. */
  boolean isBeingDeleted(List<StatefulSet> ownSets) {
    return resource.isMarkedForDeletion()
        || isLeftOver
        || resource.getMetadata().getOwnerReferences().stream()
            .filter(Claim::isStatefulSet)
            .anyMatch(owner ->
                ownSets.stream()
                    .noneMatch(set -> owner.getUid().equals(set.getMetadata().getUid())));
  }

  static boolean isStatefulSet(OwnerReference owner) {
    return owner.getKind().equals("StatefulSet");
  }

  /** Whether a pod of this StatefulSet mounts the claim. */
  boolean isUsedBy(StatefulSet set) {
    return set.getSpec().getVolumeClaimTemplates().stream()
        .map(template -> template.getMetadata().getName() + "-" + set.getMetadata().getName() + "-")
        .anyMatch(prefix ->
            name().startsWith(prefix) && name().substring(prefix.length()).matches("[0-9]+"));
  }

  boolean isUsedByAny(List<StatefulSet> sets) {
    return sets.stream().anyMatch(this::isUsedBy);
  }

  Quantity requested() {
    return Objects.requireNonNull(resource.getSpec().getResources().getRequests().get(STORAGE));
  }

  /** The size of the volume; empty until the claim is bound. */
  Optional<Quantity> capacity() {
    return Optional.ofNullable(resource.getStatus())
        .map(status -> status.getCapacity().get(STORAGE));
  }

  /**
   * The size that the volume is known to have. A request may never be granted, and a driver may
   * round the capacity up.
   */
  Quantity granted() {
    return capacity().filter(size -> size.compareTo(requested()) < 0).orElse(requested());
  }

  /** Whether the requested size stems from a spec, and not from a user's edit of the claim. */
  boolean hasSizeOfSpec() {
    return resource.getMetadata().getManagedFields().stream()
        .filter(entry -> SPEC_WRITERS.contains(entry.getManager()))
        .anyMatch(entry ->
            Json.MAPPER
                .valueToTree(entry.getFieldsV1())
                .at("/f:spec/f:resources/f:requests")
                .has("f:" + STORAGE));
  }

  /** The storage driver's reason for not expanding the volume, from the claim's status. */
  Optional<String> expansionError() {
    PersistentVolumeClaimStatus status = resource.getStatus();
    if (status == null) {
      return Optional.empty();
    }
    return status.getConditions().stream()
        .filter(condition -> RESIZE_ERRORS.contains(condition.getType()))
        .filter(condition -> "True".equals(condition.getStatus()))
        .map(condition -> Objects.requireNonNullElse(condition.getMessage(), condition.getType()))
        .findFirst()
        .or(() ->
            Optional.ofNullable(status.getAllocatedResourceStatuses().get(STORAGE))
                .filter(RESIZE_ERRORS::contains));
  }

  @Nullable String storageClass() {
    return resource.getSpec().getStorageClassName();
  }

  /** The first few names, for a message. */
  static String names(List<Claim> claims) {
    String first =
        claims.stream()
            .map(Claim::name)
            .sorted()
            .limit(NAMED_MAX)
            .collect(Collectors.joining(", "));
    return claims.size() > NAMED_MAX
        ? first + " and " + (claims.size() - NAMED_MAX) + " more"
        : first;
  }
}
