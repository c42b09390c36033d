package dev.dedalus.operator.volumes;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.decide.Verdict;
import java.util.List;
import java.util.stream.Collectors;

/** The verdicts with which the operator declines to start nodes on a set of volumes. */
final class Refusals {
  private Refusals() {}

  static Verdict beingDeleted(List<Claim> claims) {
    return new Verdict.Waiting(
        Reason.WaitingForCluster,
        "waiting for the deletion of the PersistentVolumeClaims "
            + Claim.names(claims)
            + ", which lasts until the pods that mount them are deleted");
  }

  static Verdict previousProtocol() {
    return new Verdict.Waiting(
        Reason.WaitingForCluster,
        "waiting for the deletion of the objects of the previous protocol with this name");
  }

  static Verdict restoreOverData(String backup, List<Claim> claims) {
    return conflict(
        ("spec.restore names backup %s, but the PersistentVolumeClaims %s hold other data. To keep"
                + " that data, remove spec.restore. To restore the backup, delete the protocol and"
                + " these claims, and create the protocol again")
            .formatted(backup, Claim.names(claims)));
  }

  static Verdict unfinishedRestore(String backup, List<Claim> claims) {
    return conflict(
        ("the PersistentVolumeClaims %s belong to a restore that may not have finished. To continue"
                + " it, set spec.restore.backup to %s. To start empty, delete these claims")
            .formatted(Claim.names(claims), backup));
  }

  static Verdict unreadableRecord(VolumeRecord record, List<Claim> claims) {
    return conflict(
        ("the plan of the PersistentVolumeClaims %s cannot be read from the ConfigMap %s. Delete"
                + " the ConfigMap to adopt the claims without it, or delete the claims to"
                + " start empty")
            .formatted(Claim.names(claims), record.name()));
  }

  static Verdict unrecorded(List<Claim> claims) {
    return conflict(
        ("the PersistentVolumeClaims %s hold data of an earlier protocol with this name, and no"
                + " record says which plan wrote them. To use the data, apply the spec that the"
                + " protocol last had, with workload.clients if its plan was partitioned by client,"
                + " and with program.libraryRevision if release 0.7.0 or later wrote them. Then set"
                + " the annotation %s to the prefix data-ID of the current claims. To start empty,"
                + " delete the claims")
            .formatted(Claim.names(claims), Adoption.ANNOTATION));
  }

  static Verdict selectionDiffers(String selected, VolumeSet wanted, List<Claim> claims) {
    return conflict(
        ("the annotation %s selects the volumes %s, but they do not match the plan of this spec,"
                + " which has the nodes %s. The existing PersistentVolumeClaims are %s. Correct the"
                + " annotation, or apply the spec that the protocol last had")
            .formatted(
                Adoption.ANNOTATION,
                selected,
                wanted.members().stream()
                    .map(VolumeSet.Member::node)
                    .collect(Collectors.joining(", ")),
                Claim.names(claims)));
  }

  static Verdict abandoned(List<Claim> claims) {
    return conflict(
        ("the plan would start on the PersistentVolumeClaims %s, whose data is outdated because the"
                + " protocol has since run on other volumes. Delete these claims")
            .formatted(Claim.names(claims)));
  }

  static Verdict forgotten(String volumes) {
    return conflict(
        ("the protocol's data was on the PersistentVolumeClaims %s-*, but their plan or their volume"
                + " record has been deleted. Set spec.durability.whenDeleted to Retain, so that"
                + " any remaining claims are kept. Then delete the protocol, and create it again")
            .formatted(volumes));
  }

  static Verdict sizeTooSmall(String size) {
    return new Verdict.Stalled(
        Reason.SpecInvalid,
        ("spec.durability.size is %s, which is less than 1Mi; a number without a unit counts"
                + " bytes. Write a size with a unit, such as 10Gi")
            .formatted(size));
  }

  private static Verdict conflict(String message) {
    return new Verdict.Stalled(Reason.VolumeConflict, message);
  }
}
