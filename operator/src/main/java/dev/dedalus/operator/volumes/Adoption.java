package dev.dedalus.operator.volumes;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.decide.Verdict;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a protocol without an active plan does about the volumes that it finds. */
sealed interface Adoption {
  /** The annotation of a protocol that selects a volume set that has no record. */
  String ANNOTATION = "dedalus.dev/adopt-volumes";

  /** No volume that holds data was found. */
  record None() implements Adoption {}

  /** The recorded plan runs on its volumes. */
  record Recorded(VolumeRecord record, PlanResource plan) implements Adoption {}

  /** The spec's plan runs on volumes that have no record. */
  record Unrecorded() implements Adoption {}

  /** The protocol may not start yet, or not at all. */
  record Blocked(Verdict verdict) implements Adoption {}

  /**
   * Looks for the newest record whose volumes hold data.
   *
   * @param backup the backup that the spec names
   */
  static Adoption ofRecords(
      List<VolumeRecord> records,
      List<Claim> claims,
      List<StatefulSet> ownSets,
      @Nullable String backup) {
    Optional<VolumeRecord> newest = newest(records, claims);
    if (newest.isEmpty()) {
      return new None();
    }
    VolumeRecord record = newest.get();
    List<Claim> own = withData(record, claims);
    List<Claim> deleted = own.stream().filter(claim -> claim.isBeingDeleted(ownSets)).toList();
    if (!deleted.isEmpty()) {
      return new Blocked(Refusals.beingDeleted(deleted));
    }
    if (backup != null && !record.has(VolumeRecord.BACKUP, backup)) {
      return new Blocked(Refusals.restoreOverData(backup, own));
    }
    Optional<String> awaited = record.get(VolumeRecord.BACKUP).filter(_ -> !record.hasStarted());
    if (backup == null && awaited.isPresent()) {
      return new Blocked(Refusals.unfinishedRestore(awaited.get(), own));
    }
    return PlanCopy.read(record)
        .<Adoption>map(plan -> new Recorded(record, plan))
        .orElseGet(() -> new Blocked(Refusals.unreadableRecord(record, own)));
  }

  /** Returns the newest record whose volumes hold data. */
  static Optional<VolumeRecord> newest(List<VolumeRecord> records, List<Claim> claims) {
    return records.stream()
        .filter(record -> !withData(record, claims).isEmpty())
        .max(Comparator.comparingLong(VolumeRecord::sequence));
  }

  private static List<Claim> withData(VolumeRecord record, List<Claim> claims) {
    return record.select(claims).stream()
        .filter(claim -> !claim.isAbandoned() && (claim.mayHoldData() || record.hasStarted()))
        .toList();
  }

  /** The claims of an earlier protocol that may hold its current data. */
  static List<Claim> leftOver(List<Claim> claims, List<StatefulSet> ownSets) {
    return claims.stream()
        .filter(claim -> claim.mayHoldData() && !claim.isAbandoned())
        .filter(claim -> !claim.isBeingDeleted(ownSets) && !claim.isUsedByAny(ownSets))
        .toList();
  }

  /**
   * Decides about claims that no record describes, such as those that an earlier version of the
   * operator has left. The name of a volume set contains the hash of the plan's nodes or the ID of
   * a migration, so the claims are certainly current only if no other set exists.
   *
   * @param wanted the volumes that the spec's plan would use
   * @param selected the value of {@link #ANNOTATION}
   */
  static Adoption ofClaims(
      VolumeSet wanted,
      List<Claim> claims,
      List<StatefulSet> ownSets,
      @Nullable String backup,
      @Nullable String selected) {
    List<Claim> found = leftOver(claims, ownSets);
    if (found.isEmpty()) {
      return new None();
    }
    if (backup != null) {
      return new Blocked(Refusals.restoreOverData(backup, found));
    }
    int matching = wanted.select(found).size();
    if (selected == null) {
      return matching == found.size() ? new Unrecorded() : new Blocked(Refusals.unrecorded(found));
    }
    long named = found.stream().filter(claim -> claim.name().startsWith(selected + "-")).count();
    return wanted.name().equals(selected) && matching == named && named == wanted.members().size()
        ? new Unrecorded()
        : new Blocked(Refusals.selectionDiffers(selected, wanted, found));
  }
}
