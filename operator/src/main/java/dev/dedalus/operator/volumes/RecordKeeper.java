package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.crds.Durability;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.operator.apply.ApiErrors;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.Owners;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the record of the active plan's volumes current, and retires all other volumes. */
record RecordKeeper(
    VolumeApi api, Fetched fetched, ProtocolSpec spec, PlanResource plan, VolumeSet volumes) {

  /**
   * Writes the record. This must happen before the plan's nodes can acknowledge a write.
   *
   * @param adopted whether the volumes already hold data, so that all nodes count as started
   */
  void write(boolean adopted) {
    if (volumes.isEmpty()) {
      return;
    }
    if (plan.getSpec().wasMigrated() && api.record(volumes).isEmpty()) {
      retainClaims();
    }
    api.update(volumes, record -> describe(adopted ? allStarted(record) : record));
    completeRestore();
  }

  /**
   * The claims of a migration's target are deleted with their StatefulSets until the commit. From
   * now on they hold the only current data, so this cannot wait for the StatefulSet controller.
   */
  private void retainClaims() {
    String retain = Durability.WhenDeleted.Retain.name();
    if (spec.durability().whenDeleted() != Durability.WhenDeleted.Retain) {
      return;
    }
    for (StatefulSet set : fetched.setsOf(plan)) {
      var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
      if (policy != null && !retain.equals(policy.getWhenDeleted())) {
        api.writer().setClaimRetention(set, Durability.WhenDeleted.Retain);
      }
    }
    api.refresh();
    for (Claim claim : volumes.select(api.claims())) {
      List<OwnerReference> owners = claim.resource().getMetadata().getOwnerReferences();
      if (owners.stream().anyMatch(Claim::isStatefulSet)) {
        List<OwnerReference> others =
            owners.stream().filter(owner -> !Claim.isStatefulSet(owner)).toList();
        api.writer().patch(claim.resource(), others, "metadata", "ownerReferences");
      }
    }
    // Otherwise the garbage collector may have taken some claims, and the old volumes must stay
    // current.
    api.requireProtocol();
  }

  private VolumeRecord allStarted(VolumeRecord record) {
    VolumeRecord started = record;
    for (VolumeSet.Member member : volumes.members()) {
      String uid =
          api.claims().stream()
              .filter(claim -> claim.name().equals(member.claim()))
              .map(Claim::uid)
              .findFirst()
              .orElse("missing");
      started = started.with(StorageRecords.started(member.node()), uid);
    }
    return started;
  }

  private VolumeRecord describe(VolumeRecord record) {
    long othersMax = others().stream().mapToLong(VolumeRecord::sequence).max().orElse(0);
    VolumeRecord described =
        record
            .with(VolumeRecord.PROTOCOL_UID, uid())
            .with(VolumeRecord.SEQUENCE, Long.toString(Math.max(record.sequence(), othersMax + 1)))
            .with(VolumeRecord.CLAIMS, String.join("\n", volumes.claimNames()))
            .withAccepted(spec.durability().acceptDataLoss());
    if (!record.hasStarted()) {
      // Not from the parsed spec, which has only defaults if any field is invalid.
      String backup = fetched.protocol().getSpec().at("/restore/backup").textValue();
      described = described.with(VolumeRecord.BACKUP, backup);
    }
    return PlanCopy.add(described, volumes, plan, api.packedPlan(plan));
  }

  /**
   * Nodes start only after a restore is complete. The ConfigMap that says so is deleted with the
   * protocol, and without it a node with a new volume would wait for the backup again.
   */
  private void completeRestore() {
    Optional<String> backup =
        api.record(volumes)
            .filter(record -> record.hasStarted() && !record.has(VolumeRecord.RESTORED_UID, uid()))
            .flatMap(record -> record.get(VolumeRecord.BACKUP));
    if (backup.isPresent()) {
      api.writer()
          .createIfAbsent(
              new ConfigMapBuilder()
                  .withMetadata(
                      Owners.metadata(
                          fetched.protocol(), Restore.record(volumes.protocol(), uid())))
                  .withImmutable(true)
                  .withData(Map.of(Restore.BACKUP, Restore.awaitedId(backup.get())))
                  .build());
      api.update(volumes, record -> record.with(VolumeRecord.RESTORED_UID, uid()));
    }
  }

  /** Marks the claims of earlier plans as abandoned, and then deletes their records. */
  List<ProtocolEvent> retireOthers() {
    Set<String> current = Set.copyOf(volumes.claimNames());
    List<VolumeRecord> retired =
        others().stream()
            .filter(record ->
                plan.getSpec().wasMigrated()
                    || record.select(api.claims()).stream().noneMatch(this::isUsed))
            .toList();
    List<Claim> left = new ArrayList<>();
    for (Claim claim : api.claims()) {
      if (current.contains(claim.name())) {
        if (claim.isAbandoned() && isUsed(claim)) {
          mark(claim, null);
        }
      } else if (!claim.isAbandoned() && !claim.isBeingDeleted(fetched.ownSets())) {
        if (!isUsed(claim)) {
          left.add(claim);
        }
        if (!isUsed(claim)
            || retired.stream().anyMatch(record -> !record.select(List.of(claim)).isEmpty())) {
          mark(claim, "replaced by plan " + plan.getMetadata().getName());
        }
      }
    }
    ownStoppedClaims();
    retired.forEach(record -> api.deleteRecord(record.name()));
    return left.isEmpty()
        ? List.of()
        : List.of(
            new ProtocolEvent(
                EventReason.VolumesAbandoned,
                "no plan uses the PersistentVolumeClaims "
                    + Claim.names(left)
                    + " any more; delete them when you no longer need their data"));
  }

  /**
   * The controller applies a retention policy only to the claims of existing pods. After a
   * hibernation, the previous plan has none, so its claims would outlive their StatefulSets.
   */
  private void ownStoppedClaims() {
    for (StatefulSet set : fetched.ownSets()) {
      var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
      if (plan.getSpec().wasMigrated()
          && !ObjectLabels.belongsTo(set, plan)
          && StatefulSetState.of(set).wanted() == 0
          && policy != null
          && Durability.WhenDeleted.Delete.name().equals(policy.getWhenDeleted())) {
        api.claims().stream()
            .filter(claim ->
                claim.isUsedBy(set)
                    && claim.resource().getMetadata().getOwnerReferences().isEmpty())
            .forEach(claim ->
                patch(claim, List.of(Owners.reference(set)), "metadata", "ownerReferences"));
      }
    }
  }

  private void mark(Claim claim, @Nullable String value) {
    patch(claim, value, "metadata", "annotations", Claim.ABANDONED);
  }

  private void patch(Claim claim, @Nullable Object value, String... path) {
    try {
      api.writer().patch(claim.resource(), value, path);
    } catch (KubernetesClientException refusal) {
      if (!ApiErrors.isGone(refusal)) {
        throw refusal;
      }
    }
  }

  private boolean isUsed(Claim claim) {
    return claim.isUsedByAny(fetched.ownSets());
  }

  private List<VolumeRecord> others() {
    return api.records().stream()
        .filter(record -> volumes.isEmpty() || !record.name().equals(volumes.recordName()))
        .toList();
  }

  private String uid() {
    return fetched.protocol().getMetadata().getUid();
  }
}
