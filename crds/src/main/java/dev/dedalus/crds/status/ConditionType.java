package dev.dedalus.crds.status;

/** All conditions of a {@code DedalusProtocol}; docs/reference/conditions.md describes each. */
public enum ConditionType {
  Ready(
      "The plan for the current spec is running, and all of its pods are ready, have their data,"
          + " and reach a quorum."),
  Reconciling(
      "The operator is applying a change, or is waiting for something such as pods or an"
          + " approval."),
  Stalled("The operator cannot make progress until a user corrects the problem."),
  PlanAccepted("A plan for the current spec exists and is allowed to run."),
  Degraded(
      "A problem reduces the redundancy or the availability of the protocol, or keeps its objects from"
          + " matching the spec. The protocol may still answer requests."),
  TlsReady("The pods accept only mutual TLS from each other, and no certificate has a problem."),
  HostRedundant(
      "Never. The condition is present, and false, only while logical nodes may share a host. It"
          + " does not affect readiness."),
  ZoneRedundant(
      "The protocol survives the loss of any one zone. This condition does not affect readiness."),
  GoalMet(
      "Measurements confirm `spec.goals.throughput`, or an autoscaled protocol keeps up with its"
          + " load. The condition is absent with other goals, and does not affect readiness."),
  UpToDate(
      "The protocol has finished its [upgrade](../operate/upgrades.md) to the operator's node image"
          + " and library revision, and its plan is safe. This condition does not affect readiness."),
  ProgramDiagnostics(
      "The checker has found problems in the spec's program, which runs nevertheless. The condition"
          + " is absent otherwise, and does not affect readiness."),
  LastBackupSucceeded(
      "The most recent backup of `spec.backup` was stored. This condition does not affect"
          + " readiness."),
  Paused("`spec.paused` is true, so the operator does not change the protocol."),
  Hibernated("`spec.hibernated` is true, and all pods have stopped."),
  Open(
      "The routers serve clients without credentials. This condition does not"
          + " affect readiness.");

  private final String meaning;

  ConditionType(String meaning) {
    this.meaning = meaning;
  }

  /** The meaning of {@code True} in docs/reference/conditions.md. The operator does not emit it. */
  public String meaning() {
    return meaning;
  }
}
