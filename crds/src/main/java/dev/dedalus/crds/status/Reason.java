package dev.dedalus.crds.status;

import static dev.dedalus.crds.status.ConditionType.Degraded;
import static dev.dedalus.crds.status.ConditionType.GoalMet;
import static dev.dedalus.crds.status.ConditionType.HostRedundant;
import static dev.dedalus.crds.status.ConditionType.Open;
import static dev.dedalus.crds.status.ConditionType.Paused;
import static dev.dedalus.crds.status.ConditionType.PlanAccepted;
import static dev.dedalus.crds.status.ConditionType.Ready;
import static dev.dedalus.crds.status.ConditionType.Stalled;
import static dev.dedalus.crds.status.ConditionType.TlsReady;
import static dev.dedalus.crds.status.ConditionType.UpToDate;
import static dev.dedalus.crds.status.ConditionType.ZoneRedundant;

/**
 * All reasons that conditions give. They are stable: scripts and alerts may rely on them.
 * docs/reference/conditions.md is generated from their Markdown texts, which the operator does not
 * emit.
 */
public enum Reason {
  AllReady(
      Ready,
      "All pods of the plan are ready, have their data, and reach a quorum.",
      "No action is needed. The message says if some pods are [judged by their readiness"
          + " alone](../operate/failures.md#replica-health)."),
  Planning(
      Ready,
      "The planner is computing a plan.",
      "Wait. The planner has a budget of one minute of CPU time."),
  Applying(
      Ready,
      "The operator has just created or updated objects, and their pods are not ready yet.",
      "Wait for the Kubernetes controllers to act on the changed objects."),
  PodsNotReady(
      Ready,
      "At least one pod is not ready, or is still connecting to its peers.",
      "Wait. `status.waitingFor` names the pods and any known cause. See"
          + " [Troubleshooting](../operate/troubleshooting.md)."),
  InterruptionAhead(
      Ready,
      "In ten seconds, the operator will restart or replace pods that have no redundancy."
          + " Requests will block until the new pods are ready.",
      "Nothing has been interrupted yet. Wait, or revert the change within that time. With"
          + " `spec.plan.switch: Recreate`, the message also names the data that will be discarded."),
  RollingOut(
      Ready,
      "A rolling update is restarting the logical nodes one at a time.",
      "Wait for the [rolling update](../operate/upgrades.md) to finish."),
  Replacing(
      Ready,
      "The operator is stopping the old plan's pods before it starts the new plan's pods.",
      "Wait. The protocol is down until the pods of the new plan are ready."),
  Moving(
      Ready,
      "A live migration is transferring the durable state to a new plan.",
      "Wait for the migration to finish. `status.waitingFor` names its stage."),
  WaitingForProgram(
      Ready,
      "The ConfigMap that holds the program does not exist yet.",
      "Create the ConfigMap, or correct `spec.program.configMapRef`. The operator checks at"
          + " least once a minute."),
  WaitingForApproval(
      Ready,
      "A new plan needs a user's approval.",
      "Review the plan with `kubectl dedalus diff NAME -n NAMESPACE`, then run `kubectl dedalus"
          + " approve NAME -n NAMESPACE`."),
  WaitingForCluster(
      Ready,
      "An API request failed with an error that may be temporary, or an old object is still"
          + " being deleted.",
      "Read the API server's error in the message. Typical causes are a quota, a missing RBAC"
          + " permission, or an unavailable API server."),
  WaitingForCertificates(
      Ready,
      "Pods cannot be created or updated, because a Secret or ConfigMap that they mount for"
          + " TLS or access rules is unavailable.",
      "The message names the object and the cause. See"
          + " [Troubleshooting](../operate/troubleshooting.md)."),
  NothingToDo(Ready, "The protocol matches its spec."),
  SpecInvalid(
      Stalled,
      "The spec is invalid, or does not match the program.",
      "Correct the field that the message names."),
  ProgramInvalid(
      Stalled,
      "The program has an error. The message gives its code, line and column.",
      "Correct the program. Each error code has its own page in the manual."),
  GoalUnreachable(
      Stalled,
      "No plan meets the goals. The message names the limiting factor.",
      "Lower the goal, or make the change that the message suggests. See"
          + " [Troubleshooting](../operate/troubleshooting.md)."),
  PlanningTooLong(
      Stalled,
      "The planner exceeded its time budget and was stopped.",
      "Lower `spec.goals`, or disable rewrites with `spec.plan.rewrites.disabled`."),
  PlanningOutOfMemory(
      Stalled,
      "Checking or planning the program exceeded the planner's memory.",
      "Correct rules that multiply rows or messages, or raise the [operator's memory"
          + " limit](../start/installation.md#operator-memory)."),
  PlanTooLarge(
      Stalled,
      "The plan exceeds the size limit of a ConfigMap, or has too many pods for the operator's"
          + " memory.",
      "Make the program smaller, or raise the limit that the message names."),
  NotCertified(
      Stalled,
      "The plan failed the independent check of its certificate, so the operator does not"
          + " apply it.",
      "This is an internal error. Report it with the message. As a workaround, add the"
          + " rewrite that the message names to `spec.plan.rewrites.disabled`."),
  StateWouldBeLost(
      Stalled,
      "The new plan would lose state, and the spec does not allow the loss.",
      "Revert the change, or choose one of the [other"
          + " remedies](../operate/troubleshooting.md). The plan cannot be approved in this state."
          + " Data with several shards also causes this reason if the new program changes or lacks"
          + " `sharded by`."),
  VolumeConflict(
      Stalled,
      "Existing volumes hold data that the protocol cannot safely use or ignore, so the"
          + " operator does not apply the spec.",
      "The message names the claims and the options. See [Storage](../operate/storage.md)."),
  DataLost(
      Stalled,
      "A node or a whole component has lost its durable state, cannot recover it, and waits for a"
          + " decision.",
      "See [Failures](../operate/failures.md). `Degraded` has this reason too."),
  QuorumLost(
      Stalled,
      "More logical nodes of a component have lost their data than it survives.",
      "See [Loss of a quorum](../operate/failures.md#loss-of-a-quorum). `Degraded` has this reason"
          + " too."),
  VolumeTerminating(
      Stalled,
      "The claim of a running pod has been deleted. Its data is lost when the pod stops.",
      "[Save the data](../operate/failures.md#deleted-claims) now. `Degraded` has this reason too."),
  ServiceBlocked(
      Stalled,
      "A command or the expiry of rows fails, and the servers can neither apply nor skip that"
          + " log entry.",
      "See [A service is blocked](../operate/troubleshooting.md#a-service-is-blocked)."
          + " `Degraded` has this reason too."),
  MemoryTooSmall(
      Stalled,
      "The spec lowers the memory limit of nodes below what their data needs. The nodes keep their"
          + " current resources.",
      "Raise the limit to the size in the message or more, or delete data."),
  OpenAccessRefused(
      Stalled,
      "The spec would open the protocol to anonymous clients, and the operator is configured to"
          + " refuse that.",
      "Remove `spec.access.anonymous`, and give the clients the [binding](../operate/authentication.md#the-binding)."),
  AccessUndecided(
      Stalled,
      "The protocol runs as release 0.6.0 started it, and the current defaults for access could cut"
          + " off its clients. The pods keep running unchanged.",
      "Set the fields in the message. See [Close an open"
          + " protocol](../operate/authentication.md#close-an-open-protocol)."),
  NameTaken(
      Stalled,
      "The operator needs to create an object, but an object with that name has another"
          + " owner, or has no owner and lacks the protocol's labels.",
      "Rename or delete the conflicting object, or give the protocol another name."),
  WriteRefused(
      Stalled,
      "The API server rejected an object with an error that a retry cannot fix.",
      "Read the API server's error in the message. It names the rejected field."),
  PodsRefused(
      Stalled,
      "The API server refuses new pods, for example because of a LimitRange, a ResourceQuota, Pod"
          + " Security or an admission policy. The operator stops no pod that could not return.",
      "Revert the change, or [lift the restriction](../operate/troubleshooting.md#new-pods-are-refused)."
          + " `Degraded` has this reason too."),
  Defect(
      Stalled,
      "The operator failed unexpectedly. Its log has the details.",
      "This is an internal error. Report it with the operator's log."),
  NotStalled(Stalled, "No problem blocks the operator."),
  Certified(
      PlanAccepted,
      "The plan is accepted. An independent check has verified each of its rewrites.",
      "No action is needed. If the plan uses fewer pods than `spec.goals.maxPods` allows, the"
          + " message says how many it uses. The message also says if"
          + " [`maxShards`](../operate/scaling.md) limits the autoscaler."),
  FieldConflict(
      Degraded,
      "Another field manager also sets a field that the operator manages. The operator does"
          + " not overwrite it.",
      "The message names the field and the manager. Remove the field from that manager's"
          + " configuration."),
  PodsMissing(
      Degraded,
      "Pods that were ready earlier are no longer ready.",
      "Wait for the pods to recover. If they do not, see"
          + " [Troubleshooting](../operate/troubleshooting.md)."),
  PodsFailing(
      Degraded,
      "A pod cannot pull its image, mount a volume or start, or it keeps crashing. A rolling update"
          + " does not go past that pod.",
      "The message quotes the error. Correct its cause, or revert the last change."),
  PodsIsolated(
      Degraded,
      "Some ready pods cannot reach a quorum. The other pods still form one.",
      "[Repair the network](../operate/failures.md#network-partition). `Ready` has this reason too."),
  QuorumUnreachable(
      Degraded,
      "Too few pods of a component reach each other, so requests fail.",
      "[Repair the network](../operate/failures.md#network-partition). `Ready` has this reason too."),
  ShardsUnavailable(
      Degraded,
      "More pods of some shards are down than the program survives, so requests for their"
          + " keys may fail. The other shards keep serving.",
      "The message names the shards and the component. Bring their pods back. While every"
          + " shard has enough ready pods, the reason is `PodsMissing`, however many pods are down"
          + " in total."),
  NoCandidateHost(
      Degraded,
      "Pods cannot be scheduled, often because logical nodes of one component must not share"
          + " a host. `Stalled` has this reason too if the update of the only router cannot go on.",
      "Add hosts. For a trial, set `spec.allowSharedHosts: true`. See"
          + " [Troubleshooting](../operate/troubleshooting.md)."),
  NodeRecovering(
      Degraded,
      "A node has lost its durable state and is not ready again yet.",
      "Wait, and do not stop another node until this node is ready."),
  VolumeReplaced(
      Degraded,
      "The claim of a node was replaced, and the node has not reported whether it has recovered.",
      "See [Failures](../operate/failures.md)."),
  VolumeUnbound(
      Degraded,
      "A claim has no volume, for example because its StorageClass does not exist.",
      "Correct `spec.durability.storageClassName` or the StorageClass. The message quotes the"
          + " volume controller."),
  StepStuck(
      Degraded,
      "A step of a node has run for more than ten seconds. The message names the rule.",
      "See [A step is stuck](../operate/troubleshooting.md#a-step-is-stuck)."),
  NodeFenced(
      Degraded,
      "An unfinished cutover has stopped a node of the active plan.",
      "See [Rollback](../operate/migration.md#rollback) if it lasts."),
  MessagesStalled(
      Degraded,
      "The messages of a channel, or the timers of a table, have made no progress for 30 seconds"
          + " for lack of memory. None is lost, and the protocol stays ready.",
      "Raise the memory limit, apply a corrected program, or drop the parked messages. See"
          + " [Messages or timers are"
          + " stuck](../operate/troubleshooting.md#messages-or-timers-are-stuck)."),
  QuotaExceeded(
      Degraded,
      "A node has exceeded its storage quota, so the routers may reject requests.",
      "Delete data, or raise the memory limit or `spec.durability.size`. See [Storage"
          + " quota](../operate/storage.md). The operator asks the nodes that have a volume every"
          + " ten seconds."),
  VolumeMismatch(
      Degraded,
      "A volume is smaller than `spec.durability.size`, has failed to expand, or has another"
          + " StorageClass than the spec names.",
      "The protocol keeps running. [Expand the volume](../operate/storage.md)."),
  AsPlanned(
      Degraded,
      "None of the problems in this table was found. This is also the reason while no pod"
          + " runs yet.",
      "No action is needed. This reason does not imply that the protocol is available: check"
          + " `Ready`."),
  MutualTls(
      TlsReady,
      "The pods have confirmed that they accept only mutual TLS.",
      "No action is needed. During a CA replacement, the message says what the operator waits"
          + " for."),
  TlsSwitching(
      TlsReady,
      "The pods are switching between plaintext and mutual TLS.",
      "Wait. The message names the pods that have not confirmed the current round."),
  TlsDisabled(
      TlsReady,
      "`spec.tls.peers` is `Disabled`.",
      "No action is needed if a service mesh protects the traffic."),
  TlsUnconfirmed(
      TlsReady,
      "No pod has answered the operator on its health port. The status is `Unknown`.",
      "If the pods are running, allow the operator to reach port 9400."),
  CertificateProblem(
      TlsReady,
      "A certificate has expired, a pod cannot load its files, or the operator cannot read or"
          + " write a Secret, a ConfigMap or the token issuer's keys.",
      "See [Troubleshooting](../operate/troubleshooting.md)."),
  SharedHostsAllowed(
      HostRedundant,
      "Logical nodes of one component may share a host, so the failure of one host can stop the"
          + " protocol and lose its data.",
      "Before you store valuable data, [give each logical node its own"
          + " host](../operate/pods.md#clusters-with-one-host)."),
  SpreadOverZones(
      ZoneRedundant,
      "No zone runs more logical nodes of a component than it survives, or all routers."),
  QuorumInOneZone(
      ZoneRedundant,
      "One zone runs more logical nodes of a component than it survives.",
      "The message names the zone and the component. See"
          + " [Troubleshooting](../operate/troubleshooting.md)."),
  NoRedundancy(
      ZoneRedundant,
      "A component survives no failure, or all routers run in one zone.",
      "Use a program with redundancy. Set `spec.zones`, and `spec.access.routers.min: 2`."),
  ZonesUnknown(
      ZoneRedundant,
      "The zone of some pods is not known. The status is `Unknown`.",
      "Wait for the pods to start, or give every host the label"
          + " `topology.kubernetes.io/zone`."),
  CapacitySufficient(
      GoalMet,
      "The request rate, divided by the utilization of the busiest pod, has reached the goal."),
  KeepingUp(GoalMet, "The protocol is autoscaled, and no pod is saturated."),
  NodesSaturated(
      GoalMet,
      "A node is [saturated](../operate/scaling.md#saturation) below the goal.",
      "The message gives the [remedy](../operate/troubleshooting.md#a-goal-is-not-met)."),
  RoutersSaturated(
      GoalMet,
      "A router is saturated below the goal.",
      "Allow the number of routers that the message gives, or open more client connections."),
  HotKey(
      GoalMet,
      "A node is saturated, and a split would leave most of its requests in one partition.",
      "Spread the requests over more values of the `sharded by` key."),
  ScalingIneffective(
      GoalMet,
      "A node is saturated, and the autoscaler's last growth did not raise the throughput.",
      "Look for expensive requests on few keys. The autoscaler resumes when the load changes."),
  StorageFull(
      GoalMet,
      "Routers reject requests with 507, because data or stored answers fill a storage quota.",
      "See [Storage quota](../operate/storage.md#storage-quota)."),
  SlowDisk(
      GoalMet,
      "A node mostly waits for fsyncs of 20 ms or more. The status is `Unknown`.",
      "Use a faster StorageClass."),
  CpuStarved(
      GoalMet,
      "A node's steps take much longer than their CPU time. The status is `Unknown`.",
      "Raise the pod's CPU request, or add hosts."),
  RequestsFailing(
      GoalMet,
      "Routers reject requests or time out, but no pod is saturated. The status is `Unknown`.",
      "Check the condition `Degraded`, and the errors that the clients receive."),
  LoadTooLow(
      GoalMet,
      "The load neither confirms the goal nor saturates a pod. The status is `Unknown`.",
      "To find out, run a load test for at least two minutes."),
  Measuring(
      GoalMet,
      "The plan or the spec is new, or a pod is missing or still compiling. The status is"
          + " `Unknown`.",
      "Wait."),
  MetricsUnavailable(
      GoalMet,
      "A ready pod does not answer requests for its metrics. The status is `Unknown`.",
      "Allow the operator to reach port 9400, also under a service mesh."),
  Current(UpToDate, "No upgrade is pending. The message says if the pods keep another image."),
  UpgradeQueued(
      UpToDate,
      "The upgrade waits for other protocols, or for this protocol to be ready, awake and not"
          + " paused.",
      "Wait, or [start it now](../operate/upgrades.md#start-an-upgrade-now)."),
  Upgrading(UpToDate, "The operator is updating the pods, or migrating to a new plan.", "Wait."),
  UpgradeHalted(
      UpToDate,
      "A pod has not been ready for five minutes during the upgrade, so no other protocol starts"
          + " its upgrade.",
      "See [A halted upgrade](../operate/upgrades.md#a-halted-upgrade)."),
  UpgradeBlocked(
      UpToDate,
      "The stored plan keeps running, because the upgrade needs more pods, an approval or an edit"
          + " of the program. Other protocols do not wait for it.",
      "Take the step that the message names."),
  StateInMemory(
      UpToDate,
      "The upgrade would lose state that is only in the memory of pods, so they keep running.",
      "See [State in memory](../operate/upgrades.md#state-in-memory)."),
  PodsTooOld(
      Stalled,
      "Pods run an image from before 0.6.0. The operator leaves them alone, and only renews their"
          + " certificates.",
      "See [Pods before 0.6.0](../operate/upgrades.md#pods-before-060)."),
  ProgramErrors(
      ConditionType.ProgramDiagnostics,
      "The program may give wrong results, and runs only because it already has data. The message"
          + " lists the first errors.",
      "Correct the program. Its [next change](../write/language.md#errors-in-a-running-program) is"
          + " refused without that correction."),
  ProgramWarnings(
      ConditionType.ProgramDiagnostics,
      "The program has warnings. The message lists the first ones.",
      "Correct them, or [silence them](../write/language.md#silencing-warnings)."),
  LastBackupSucceeded(ConditionType.LastBackupSucceeded, "The most recent backup was stored."),
  LastBackupFailed(
      ConditionType.LastBackupSucceeded,
      "All attempts of the most recent backup failed, or the operator could not write the CronJob.",
      "Correct the cause in the message, and [take a backup](../operate/backups.md#scheduled-backups)."),
  NoBackupYet(
      ConditionType.LastBackupSucceeded,
      "No backup has finished yet. The status is `Unknown`.",
      "Wait for `status.backup.nextScheduleTime`, unless the message names an obstacle."),
  PausedBySpec(
      Paused, "`spec.paused` is true.", "Set `spec.paused: false` to resume reconciliation."),
  NotPaused(Paused, "`spec.paused` is false."),
  Hibernating(
      ConditionType.Hibernated,
      "The operator is stopping the routers, and then the nodes.",
      "Wait. A pod on an unreachable host terminates only after you [delete the"
          + " host](../operate/failures.md#host-failure)."),
  Hibernated(
      ConditionType.Hibernated,
      "The protocol has no pods and takes no backups. It has no condition `Ready`.",
      "Set `spec.hibernated: false` to [wake it](../operate/hibernation.md)."),
  Waking(
      ConditionType.Hibernated,
      "The protocol is no longer hibernated, but not all of its pods have become ready yet.",
      "Wait. `Ready` says what the operator is waiting for."),
  AnySourceAdmitted(
      Open,
      "The routers need no credentials, and their NetworkPolicy admits every source or is missing.",
      "[Close the protocol](../operate/authentication.md#close-an-open-protocol)."),
  SourcesRestricted(
      Open,
      "The routers need no credentials. Only their NetworkPolicy restricts clients, if the cluster enforces it.",
      "[Close the protocol](../operate/authentication.md#close-an-open-protocol)."),
  CallersAuthenticated(
      Open, "The routers require the binding's token, or enforce `spec.access.rules`."),
  NotRunning(Open, "The protocol has no pods yet.");

  /** The condition under which the manual lists the reason. Other conditions can repeat it. */
  final ConditionType condition;

  final String meaning;

  /** What a user should do. */
  final String action;

  Reason(ConditionType condition, String meaning) {
    this(condition, meaning, "No action is needed.");
  }

  Reason(ConditionType condition, String meaning, String action) {
    this.condition = condition;
    this.meaning = meaning;
    this.action = action;
  }
}
