package dev.dedalus.crds.status;

/**
 * All reasons that conditions give. They are stable: scripts and alerts may rely on them.
 * docs/conditions.md has the same list.
 */
public enum Reason {
  // Ready and Reconciling.
  AllReady("All pods of the plan are ready."),
  Planning("The planner is computing a plan."),
  Applying("The operator has just created or updated objects, and their pods are not ready yet."),
  PodsNotReady("At least one pod is not ready."),
  InterruptionAhead(
      "In ten seconds, the operator will restart or replace pods that have no redundancy. Requests"
          + " will block until the new pods are ready."),
  RollingOut("A rolling update is restarting the logical nodes one at a time."),
  Replacing("The operator is stopping the old plan's pods before it starts the new plan's pods."),
  Moving("A live migration is transferring the durable state to a new plan."),
  WaitingForProgram("The ConfigMap that holds the program does not exist yet."),
  WaitingForApproval("A new plan needs a user's approval."),
  WaitingForCluster(
      "An API request failed with an error that may be temporary, or an old object is still being"
          + " deleted."),
  WaitingForCertificates(
      "Pods cannot be created or updated, because a Secret or ConfigMap that they mount for TLS or"
          + " access rules is unavailable."),
  NothingToDo("The protocol matches its spec."),
  // Stalled.
  SpecInvalid("The spec is invalid, or does not match the program."),
  ProgramInvalid("The program has an error. The message gives its code, line and column."),
  GoalUnreachable("No plan meets the goals. The message names the limiting factor."),
  PlanningTooLong("The planner exceeded its time budget and was stopped."),
  PlanTooLarge("The plan exceeds the size limit of a ConfigMap."),
  NotCertified(
      "The plan failed the independent check of its certificate, so the operator does not apply"
          + " it."),
  StateWouldBeLost("The new plan would lose state, and the spec does not allow the loss."),
  VolumeConflict(
      "Existing volumes hold data that the protocol cannot safely use or ignore, so the operator"
          + " does not apply the spec."),
  DataLost(
      "A node has lost its durable state, cannot recover it from its peers, and waits for a"
          + " decision."),
  NodeImageTooOld(
      "The node image cannot read a new plan, so the operator has removed that plan's nodes and the"
          + " active plan keeps serving. Or the image cannot enforce `spec.access.tls` or"
          + " `spec.access.rules`, so clients are blocked."),
  OpenAccessRefused(
      "The spec would open the protocol to every pod, and the operator is configured to refuse"
          + " that."),
  NameTaken(
      "The operator needs to create an object, but an object with that name has another owner."),
  WriteRefused("The API server rejected an object with an error that a retry cannot fix."),
  Defect("The operator failed unexpectedly. Its log has the details."),
  NotStalled("No problem blocks the operator."),
  // PlanAccepted.
  Certified("The plan is accepted. An independent check has verified each of its rewrites."),
  // Degraded.
  FieldConflict(
      "Another field manager also sets a field that the operator manages. The operator does not"
          + " overwrite it."),
  PodsMissing("Pods that were ready earlier are no longer ready."),
  ShardsUnavailable(
      "More pods of some shards are down than the program survives, so requests for their keys may"
          + " fail. The other shards keep serving."),
  NoCandidateHost(
      "Pods cannot be scheduled, often because logical nodes of one component must not share a"
          + " host."),
  NodeRecovering("A node has lost its durable state and is not ready again yet."),
  VolumeReplaced(
      "The claim of a node was replaced, and the node's image is too old to check for a loss."),
  VolumeUnbound("A claim has no volume, for example because its StorageClass does not exist."),
  QuotaExceeded("A node has exceeded its storage quota, so the routers may reject requests."),
  VolumeMismatch(
      "A volume is smaller than `spec.durability.size`, or has another StorageClass than the spec"
          + " names."),
  AsPlanned(
      "None of the problems in this table was found. This is also the reason while no pod runs"
          + " yet."),
  // TlsReady.
  MutualTls("The pods have confirmed that they accept only mutual TLS."),
  TlsSwitching("The pods are switching between plaintext and mutual TLS."),
  TlsNeedsNewerImage("The pods send plaintext, because their image has no TLS."),
  TlsDisabled("`spec.tls.peers` is `Disabled`."),
  TlsUnconfirmed("No pod has answered the operator on its health port. The status is `Unknown`."),
  CertificateProblem(
      "A certificate has expired, a pod cannot load its files, or the operator cannot read or write"
          + " a Secret, a ConfigMap or the token issuer's keys."),

  // ZoneRedundant.
  SpreadOverZones(
      "No zone runs more logical nodes of a component than it survives, or all routers."),
  QuorumInOneZone("One zone runs more logical nodes of a component than it survives."),
  NoRedundancy("A component survives no failure, or all routers run in one zone."),
  ZonesUnknown("The zone of some pods is not known. The status is `Unknown`."),

  // Paused.
  PausedBySpec("`spec.paused` is true."),
  NotPaused("`spec.paused` is false."),

  // Open.
  AnySourceAdmitted("The routers' NetworkPolicy admits every source, or is missing."),
  SourcesRestricted("The routers' NetworkPolicy admits only the sources in `spec.access.from`."),
  CallersAuthenticated("Every source can connect, but the routers enforce `spec.access.rules`."),
  NotRunning("The protocol has no pods yet.");

  private final String meaning;

  Reason(String meaning) {
    this.meaning = meaning;
  }

  /** The explanation in docs/conditions.md. The operator does not emit it. */
  public String meaning() {
    return meaning;
  }
}
