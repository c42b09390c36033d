package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.operator.apply.ApiErrors;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.Owners;
import dev.dedalus.operator.fetch.Fetched;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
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
   * @param adopted whether the volumes already hold data, so that all nodes count as started. Those
   *     of a committed migration always do.
   */
  void write(boolean adopted) {
    if (volumes.isEmpty()) {
      return;
    }
    boolean wasCopied = plan.getSpec().wasMigrated() && api.record(volumes).isEmpty();
    if (wasCopied) {
      retainClaims();
    }
    boolean wasDeleted =
        api.record(volumes).isEmpty()
            && volumes.name().equals(fetched.protocol().getStatus().initializedVolumes());
    boolean holdsData = adopted || wasCopied || wasDeleted;
    api.update(volumes, record -> holdsData ? allStarted(describe(record)) : describe(record));
    completeRestore();
    api.record(volumes)
        .flatMap(record -> record.get(VolumeRecord.DEPLOYMENT))
        .ifPresent(this::identifyClaims);
  }

  /** The claim templates of an earlier operator lack the identity, and cannot be changed. */
  private void identifyClaims(String identity) {
    for (Claim claim : volumes.select(api.claims())) {
      if (!claim
          .resource()
          .getMetadata()
          .getAnnotations()
          .containsKey(DeploymentIdentity.ANNOTATION)) {
        annotate(claim, DeploymentIdentity.ANNOTATION, identity);
      }
    }
  }

  /**
   * The claims of a migration's target are deleted with their StatefulSets until the commit. From
   * now on they hold the only current data, so this cannot wait for the StatefulSet controller.
   */
  private void retainClaims() {
    // A deletion during these writes must fail them, before the new nodes are released.
    ClaimRetention retention =
        new ClaimRetention(fetched, Optional.of(plan), api.writer(), Runnable::run);
    retention.correctSets();
    api.refresh();
    retention.correctClaims(volumes.select(api.claims()));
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
            .with(
                VolumeRecord.DEPLOYMENT,
                DeploymentIdentity.of(fetched, api.records(), api.claims()))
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

  /**
   * Marks the claims of earlier plans as abandoned, and then deletes their records. The claims of a
   * plan that was replaced without a migration follow {@code whenDeleted}.
   */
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
    if (!plan.getSpec().wasMigrated() && ClaimRetention.deletesVolumes(fetched.protocol())) {
      List<Claim> released =
          retired.stream()
              .flatMap(record -> record.select(api.claims()).stream())
              .filter(claim -> api.writer().owns(claim.resource()))
              .toList();
      released.forEach(
          claim -> api.writer().delete(claim.resource(), DeletionPropagation.BACKGROUND));
      left.removeIf(claim -> api.writer().owns(claim.resource()));
    }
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

  private void mark(Claim claim, @Nullable String value) {
    annotate(claim, Claim.ABANDONED, value);
  }

  private void annotate(Claim claim, String key, @Nullable String value) {
    ApiErrors.unlessGone(
        () -> api.writer().patch(claim.resource(), value, "metadata", "annotations", key));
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
