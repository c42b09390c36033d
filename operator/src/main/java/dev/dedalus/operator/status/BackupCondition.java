package dev.dedalus.operator.status;

import dev.dedalus.crds.status.BackupStatus;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Adds the condition {@code LastBackupSucceeded} to a status, from its field {@code backup}. */
final class BackupCondition {
  private BackupCondition() {}

  static ProtocolStatus add(ProtocolStatus status, ProtocolStatus before, Instant now) {
    BackupStatus backup = Objects.requireNonNullElse(status.backup(), BackupStatus.NONE);
    BackupStatus.Success success = backup.lastSuccess();
    JobFailure failure = backup.lastFailure();
    ConditionType type = ConditionType.LastBackupSucceeded;
    Conditions added = new Conditions(before.conditions(), status.observedGeneration(), now);
    // Times have whole seconds. In a tie, the failure must not be hidden.
    if (failure != null
        && (success == null
            || !Instant.parse(success.time()).isAfter(Instant.parse(failure.time())))) {
      String message =
          "%s failed at %s: %s".formatted(failure.job(), failure.time(), failure.message());
      added.add(type, false, Reason.LastBackupFailed, message);
    } else if (success != null) {
      String message = "%s stored a backup at %s".formatted(success.job(), success.time());
      added.add(type, true, Reason.LastBackupSucceeded, message);
    } else {
      String obstacle = backup.waitingFor() == null ? "" : ": " + backup.waitingFor();
      added.unknown(type, Reason.NoBackupYet, "no backup has finished yet" + obstacle);
    }
    List<Condition> all = new ArrayList<>(status.conditions());
    all.addAll(added.all());
    return status.withConditions(all);
  }
}
