package dev.dedalus.crds.status;

/**
 * The reasons of a protocol's Kubernetes events, apart from those that repeat the {@link Reason} of
 * a condition. They are stable. docs/reference/conditions.md is generated from their Markdown
 * texts.
 */
public enum EventReason {
  PlanProposed(Type.NORMAL, "A new plan is waiting for approval."),
  PlanActive(Type.NORMAL, "A plan has become the active plan. In a migration, this is the commit."),
  ShardsChanged(
      Type.NORMAL, "The active plan has another number of shards than the previous plan."),
  Ready(Type.NORMAL, "The `Ready` condition has become true."),
  UpgradeProgress(
      Type.NORMAL, "The condition `UpToDate` has become `UpgradeQueued`, `Upgrading` or true."),
  DriftCorrected(
      Type.WARNING,
      "Another client changed or deleted an object that the operator manages, and the"
          + " operator restored it."),
  MigrationStarted(
      Type.NORMAL, "The operator has begun to create the new pods of a live migration."),
  MigrationCommitted(
      Type.NORMAL,
      "A live migration has cut over. The message gives the pause and the duration of each stage."),
  MigrationBlocked(
      Type.WARNING,
      "A stage of a migration has failed, or has waited for pods for more than a minute. The"
          + " message gives the cause, such as a quota."),
  MigrationRolledBack(
      Type.EITHER,
      "The spec no longer asks for the new plan, or is paused or invalid. It is a warning if"
          + " the operator has abandoned a cutover and will try again."),
  ReplicasMayDiverge(Type.WARNING, "Rules change in a component that declares no log position."),
  PlanUnsafe(
      Type.WARNING,
      "The active plan is from an earlier release, and has [unsafe first"
          + " steps](../operate/upgrades.md#unsafe-first-steps). Each operator process reports it once."),
  PlannerError(
      Type.WARNING,
      "The planner has [dropped a candidate](../internals/planner.md#internal-errors) after an"
          + " internal error. The active plan is correct, but may be slower than necessary."),
  DataDiscarded(
      Type.WARNING,
      "A committed plan change has discarded state. `status.lastDataLoss` retains the"
          + " message."),
  LoadRose(
      Type.NORMAL,
      "The [autoscaler](../operate/scaling.md#scaling-algorithm) has raised its throughput target or"
          + " added routers. The message gives the cause."),
  LoadFell(
      Type.NORMAL,
      "The autoscaler has lowered its throughput target or removed routers. The message gives the"
          + " cause."),
  LoadUnknown(
      Type.WARNING,
      "For five minutes, the autoscaler could not read the metrics of every ready pod. Allow"
          + " the operator to reach port 9400, also under a service mesh."),
  VolumesAbandoned(
      Type.NORMAL,
      "No plan uses the named claims any more. Delete them when you no longer need their"
          + " data."),
  ClaimReplaced(
      Type.WARNING, "The claim of a node that had started was deleted and created again."),
  DiskLost(
      Type.WARNING,
      "A node has reported the loss of its durable state. The message gives the cause."),
  BackupStored(Type.NORMAL, "A scheduled [backup](../operate/backups.md) of all nodes was stored."),
  BackupOmitsNodes(Type.WARNING, "A scheduled backup was stored without some nodes."),
  BackupFailed(
      Type.WARNING,
      "All attempts of a scheduled backup failed, or the operator cannot write the CronJob."),
  BackupRetentionFailed(
      Type.WARNING, "A backup was stored, but expired backups could not be deleted."),
  Restored(Type.NORMAL, "All nodes have started from a backup in object storage."),
  RestoreFailed(Type.WARNING, "An attempt to restore from object storage failed for a new reason."),
  OldPodsUnchecked(
      Type.WARNING,
      "A backup from survivors is being restored, and the operator cannot see whether their pods"
          + " have stopped."),
  TlsModeChanged(Type.NORMAL, "The operator has begun the next round of a switch to or from TLS."),
  CertificatesIssued(Type.NORMAL, "The named Secrets have new certificates."),
  CaReplacementStarted(Type.NORMAL, "A new CA is in the trust bundle."),
  CaSigning(
      Type.EITHER,
      "The new CA signs the certificates. It is a warning if the operator could not wait for"
          + " all pods."),
  CaReplaced(Type.NORMAL, "The old CA has left the trust bundle."),
  TokenRotated(
      Type.NORMAL,
      "The binding has a new token. Routers accept the previous one for the grace period.");

  /** The Kubernetes type of the event. */
  enum Type {
    NORMAL,
    WARNING,
    EITHER
  }

  final Type type;
  final String meaning;

  EventReason(Type type, String meaning) {
    this.type = type;
    this.meaning = meaning;
  }

  /** Whether every event with this reason is a warning. */
  public boolean isAlwaysWarning() {
    return type == Type.WARNING;
  }
}
