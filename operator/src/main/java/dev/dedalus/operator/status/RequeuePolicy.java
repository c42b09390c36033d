package dev.dedalus.operator.status;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.fetch.ProgramText;
import dev.dedalus.operator.scale.Autoscaler;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Decides when to reconcile a protocol again even if no informer reports a change. */
public final class RequeuePolicy {
  /** Pods that find no host, refused writes: no informer sees what is in their way. */
  private static final Duration WAITING = Duration.ofSeconds(10);

  /** A plan takes another's place: no informer sees pods that run and wait for their rows. */
  private static final Duration MOVING = Duration.ofSeconds(2);

  /** Objects of others that are in the way. */
  private static final Duration BLOCKED = Duration.ofSeconds(30);

  /** ConfigMaps with programs are other people's, and not watched. */
  private static final Duration PROGRAM = Duration.ofMinutes(1);

  private static final Set<String> OTHERS =
      Set.of(
          Reason.NameTaken.name(),
          Reason.WriteRefused.name(),
          Reason.NodeImageTooOld.name(),
          Reason.VolumeConflict.name(),
          Reason.DataLost.name());

  private RequeuePolicy() {}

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
        case WaitingForApproval -> Optional.empty();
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
      return Optional.of(MOVING);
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
