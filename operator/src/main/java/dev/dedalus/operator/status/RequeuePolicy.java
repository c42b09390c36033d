package dev.dedalus.operator.status;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.fetch.ProgramText;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.replicas.Contact;
import dev.dedalus.operator.scale.Autoscaler;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Decides when to reconcile a protocol again even if no informer reports a change. */
public final class RequeuePolicy {
  /** No informer reports the removal of an obstacle to scheduling or to a write. */
  private static final Duration WAITING = Duration.ofSeconds(10);

  /** During a migration, no informer reports that the new pods wait for their state. */
  private static final Duration MOVING = Duration.ofSeconds(2);

  /** While an object of another owner is in the way. */
  private static final Duration BLOCKED = Duration.ofSeconds(30);

  /** ConfigMaps with programs belong to users, so the operator does not watch them. */
  private static final Duration PROGRAM = Duration.ofMinutes(1);

  private static final Set<String> OTHERS =
      Set.of(
          Reason.NameTaken.name(),
          Reason.WriteRefused.name(),
          Reason.PodsRefused.name(),
          Reason.NoCandidateHost.name(),
          Reason.MemoryTooSmall.name(),
          Reason.VolumeConflict.name(),
          Reason.ServiceBlocked.name(),
          Reason.VolumeTerminating.name(),
          Reason.QuorumLost.name(),
          Reason.DataLost.name());

  private RequeuePolicy() {}

  /** A pod that keeps connecting becomes isolated by the passing of time alone. */
  public static Optional<Duration> of(Assessment assessment) {
    return assessment.podsWith(Contact.CONNECTING).isEmpty()
        ? Optional.empty()
        : Optional.of(WAITING);
  }

  /**
   * The delay until the next reconcile; empty if informer events are enough.
   *
   * @param noticePeriod how long an interruption is announced before it begins
   */
  public static Optional<Duration> of(
      ProtocolStatus status,
      Applied applied,
      ProgramText program,
      boolean isScaled,
      Duration noticePeriod) {
    Optional<String> reconciling =
        status.trueCondition(ConditionType.Reconciling).map(Condition::reason);
    if (reconciling.isPresent()) {
      return switch (Reason.valueOf(reconciling.get())) {
        case WaitingForApproval -> applied.held().map(_ -> WAITING);
        case InterruptionAhead -> Optional.of(noticePeriod);
        case Moving -> Optional.of(MOVING);
        default -> Optional.of(WAITING);
      };
    }
    if (status
        .trueCondition(ConditionType.Stalled)
        .filter(stalled -> OTHERS.contains(stalled.reason()))
        .isPresent()) {
      return Optional.of(BLOCKED);
    }
    if (applied.held().isPresent()) {
      return Optional.of(OTHERS.contains(applied.held().get().reason().name()) ? BLOCKED : MOVING);
    }
    if (isScaled) {
      return Optional.of(Autoscaler.EVERY);
    }
    if (status
        .trueCondition(ConditionType.Degraded)
        .filter(one -> one.reason().equals(Reason.VolumeMismatch.name()))
        .isPresent()) {
      // No informer sees a StorageClass that begins to allow expansion.
      return Optional.of(BLOCKED);
    }
    return program instanceof ProgramText.InSpec ? Optional.empty() : Optional.of(PROGRAM);
  }
}
