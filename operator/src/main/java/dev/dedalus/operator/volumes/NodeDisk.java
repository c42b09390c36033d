package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.Ports;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.value.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One observation of a node's disk, and the conclusions from it.
 *
 * @param claimUid empty while the claim does not exist
 * @param status empty if the node did not report one
 */
record NodeDisk(
    VolumeSet.Member member,
    Optional<String> claimUid,
    boolean isReady,
    Optional<StorageStatus> status) {
  private static final int LOSS_ID_BYTES = 6;

  /** Whether the record lacks the node's first start, or has a loss that is not resolved. */
  static boolean needsObservation(
      VolumeRecord record, VolumeSet.Member member, Optional<String> claimUid) {
    Optional<String> recorded = record.get(StorageRecords.started(member.node()));
    return recorded.isEmpty()
        || !recorded.equals(claimUid)
        || record.get(replacedKey(member)).isPresent();
  }

  /** Whether a node has got another claim, and has not been seen ready on it. */
  static boolean isUnrecovered(
      VolumeRecord record, VolumeSet.Member member, String claimUid, boolean isReady) {
    return record
            .get(StorageRecords.started(member.node()))
            .filter(uid -> !uid.equals(claimUid))
            .isPresent()
        || (!isReady && record.get(replacedKey(member)).isPresent());
  }

  /** The entry with the ID of a loss that only the operator has noticed, by the claim's UID. */
  private static String replacedKey(VolumeSet.Member member) {
    return "replaced." + member.node();
  }

  /** The entry with the ID of the last loss that the node reported, which has had its event. */
  private String reportedKey() {
    return "reported." + member.node();
  }

  static VolumeRecord updateAll(List<NodeDisk> disks, VolumeRecord record) {
    VolumeRecord updated = record;
    for (NodeDisk disk : disks) {
      updated = disk.update(updated);
    }
    return updated;
  }

  /** Adds this observation to the record. The entry of a first start holds the claim's UID. */
  VolumeRecord update(VolumeRecord record) {
    String started = StorageRecords.started(member.node());
    VolumeRecord updated = record;
    if (isReplaced(record)) {
      updated =
          updated
              .with(started, claimUid.orElseThrow())
              .with(replacedKey(member), Sha256.hex(claimUid.orElseThrow(), LOSS_ID_BYTES));
    } else if (claimUid.isPresent() && status.map(StorageStatus::hasStarted).orElse(isReady)) {
      updated = updated.with(started, claimUid.get());
    }
    boolean nodeHasChecked =
        status.filter(disk -> disk.state() == StorageStatus.State.INTACT).isPresent();
    if (nodeHasChecked || updated.get(replacedKey(member)).filter(record::isAccepted).isPresent()) {
      updated = updated.with(replacedKey(member), null);
    }
    return loss().isPresent() ? updated.with(reportedKey(), loss().get().id()) : updated;
  }

  private boolean isReplaced(VolumeRecord record) {
    Optional<String> recorded = record.get(StorageRecords.started(member.node()));
    return recorded.isPresent() && claimUid.isPresent() && !recorded.equals(claimUid);
  }

  private Optional<StorageStatus.Loss> loss() {
    return status.flatMap(StorageStatus::loss);
  }

  /** The warnings about what the record, before {@link #update}, does not know yet. */
  List<ProtocolEvent> events(VolumeRecord before) {
    List<ProtocolEvent> events = new ArrayList<>();
    if (isReplaced(before)) {
      events.add(new ProtocolEvent(EventReason.ClaimReplaced, replaced()));
    }
    loss()
        .filter(loss -> !before.has(reportedKey(), loss.id()))
        .ifPresent(loss -> events.add(new ProtocolEvent(EventReason.DiskLost, lost(loss))));
    return events;
  }

  /** What the status says about this node, given the record after {@link #update}. */
  Optional<PodProblem> problem(VolumeRecord record) {
    if (loss().isPresent()) {
      return Optional.of(reported(record, loss().get()));
    }
    // A node that is still starting will report for itself.
    return record
        .get(replacedKey(member))
        .filter(_ -> isReady)
        .map(id ->
            problem(
                Reason.VolumeReplaced,
                replaced()
                    + ". The node has not reported whether it has recovered, so the protocol may"
                    + " tolerate one failure less. Allow the operator's access to port "
                    + Ports.HEALTH
                    + ". To dismiss this warning, "
                    + howToAccept(id)));
  }

  private PodProblem reported(VolumeRecord record, StorageStatus.Loss loss) {
    if (status.orElseThrow().state() == StorageStatus.State.RECOVERING) {
      return problem(
          Reason.NodeRecovering,
          lost(loss)
              + " and is recovering from loss "
              + loss.id()
              + ". Do not stop another node until it is ready");
    }
    if (record.isAccepted(loss.id())) {
      return problem(
          Reason.NodeRecovering,
          lost(loss) + ". The loss is accepted, and the node starts empty in about a minute");
    }
    return problem(
        Reason.DataLost,
        lost(loss)
            + " and cannot recover from its peers. Put the original volume back, or restore a"
            + " backup. To start the node empty, which can lose acknowledged writes, "
            + howToAccept(loss.id()));
  }

  private static String howToAccept(String lossId) {
    return "add \"" + lossId + "\" to spec.durability.acceptDataLoss";
  }

  private String replaced() {
    return "the PersistentVolumeClaim " + member.claim() + " of " + member.pod() + " was replaced";
  }

  private String lost(StorageStatus.Loss loss) {
    return "%s has lost its durable state (cause: %s, claim: %s)"
        .formatted(member.pod(), loss.cause().text(), member.claim());
  }

  private PodProblem problem(Reason reason, String message) {
    return new PodProblem(member.pod(), Optional.of(reason), message);
  }
}
