package dev.dedalus.operator.volumes;

import dev.dedalus.crds.Durability;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The size and the StorageClass of new claims.
 *
 * @param storageClass null for the cluster's default class
 */
record ClaimSettings(Quantity size, @Nullable String storageClass) {
  private static final Quantity SIZE_MIN = new Quantity("1Mi");

  /**
   * The spec's settings, with a size that the current data may need: that of a volume that a user
   * has expanded, and that of the smallest volume. A size that an earlier spec gave to only some
   * volumes does not count, because a quota may have refused it for the others.
   */
  static ClaimSettings of(
      Durability durability,
      VolumeSet volumes,
      List<Claim> claims,
      Optional<VolumeRecord> record,
      List<StatefulSet> sets) {
    List<Claim> bound = volumes.select(claims).stream().filter(Claim::isBound).toList();
    ClaimSettings settings =
        of(durability, bound.stream().filter(claim -> !claim.hasSizeOfSpec()).toList());
    Stream<Quantity> sizes = bound.stream().map(Claim::granted);
    if (bound.size() < volumes.members().size()) {
      if (bound.isEmpty() || record.filter(volumes::haveAllStarted).isEmpty()) {
        return settings;
      }
      // The volume that is being replaced may have been the smallest.
      sizes =
          Stream.concat(
              sizes,
              sets.stream()
                  .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
                  .map(template -> of(template).size()));
      sizes = Stream.concat(sizes, record.flatMap(ClaimSettings::recordedSize).stream());
    }
    return sizes
        .min(Comparator.naturalOrder())
        .filter(smallest -> smallest.compareTo(settings.size()) > 0)
        .map(smallest -> new ClaimSettings(smallest, settings.storageClass()))
        .orElse(settings);
  }

  /** Records the size of the smallest volume, for a time when that volume is being replaced. */
  static VolumeRecord withSmallestVolume(
      VolumeRecord record, Durability durability, VolumeSet volumes, List<Claim> claims) {
    List<Quantity> sizes =
        volumes.select(claims).stream().filter(Claim::isBound).map(Claim::granted).toList();
    if (sizes.size() < volumes.members().size()) {
      return record;
    }
    Quantity smallest = Collections.min(sizes);
    boolean isBelowSpec = smallest.compareTo(new Quantity(durability.size())) < 0;
    return record.with(VolumeRecord.SMALLEST_VOLUME, isBelowSpec ? smallest.toString() : null);
  }

  private static Optional<Quantity> recordedSize(VolumeRecord record) {
    return record
        .get(VolumeRecord.SMALLEST_VOLUME)
        .filter(text -> text.matches("[0-9]+([kMGTPE]|[KMGTPE]i)?"))
        .map(Quantity::new);
  }

  /** The spec's settings, with a size that is not below that of any of these volumes. */
  static ClaimSettings of(Durability durability, List<Claim> current) {
    Quantity size = new Quantity(durability.size());
    for (Claim claim : current) {
      if (claim.isBound() && claim.granted().compareTo(size) > 0) {
        size = claim.granted();
      }
    }
    return new ClaimSettings(size, durability.storageClassName());
  }

  /** The settings of a claim or a claim template. */
  static ClaimSettings of(PersistentVolumeClaim resource) {
    Claim claim = new Claim(resource);
    return new ClaimSettings(claim.requested(), claim.storageClass());
  }

  /** False for a size that must be a mistake, such as 0 or 10 bytes. */
  boolean isUsable() {
    return size.compareTo(SIZE_MIN) >= 0;
  }

  boolean match(Claim claim) {
    return claim.requested().compareTo(size) == 0
        && Objects.equals(claim.storageClass(), storageClass);
  }
}
