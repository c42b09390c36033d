package dev.dedalus.operator.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.status.BackupStatus;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.crds.status.ProtocolStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupConditionTest {
  private static final String EARLY = "2026-01-02T03:00:00Z";
  private static final String LATE = "2026-01-03T03:00:00Z";

  @Test
  void beforeTheFirstResultItIsUnknownAndNamesAnObstacle() {
    assertEquals("Unknown NoBackupYet: no backup has finished yet", describe(BackupStatus.NONE));
    assertEquals(
        "Unknown NoBackupYet: no backup has finished yet: no Secret",
        describe(new BackupStatus(null, null, "no Secret", null)));
  }

  @Test
  void theLaterResultDecidesAndAFailureWinsATie() {
    String failed = "False LastBackupFailed: bad failed at " + LATE + ": answered 403";
    assertEquals(failed, describe(new BackupStatus(null, failure(LATE), null, null)));
    assertEquals(failed, describe(new BackupStatus(success(EARLY), failure(LATE), null, null)));
    assertEquals(failed, describe(new BackupStatus(success(LATE), failure(LATE), null, null)));
    assertEquals(
        "True LastBackupSucceeded: good stored a backup at " + LATE,
        describe(new BackupStatus(success(LATE), failure(EARLY), null, null)));
  }

  private static BackupStatus.Success success(String time) {
    return new BackupStatus.Success(time, "good", null, null, null, List.of());
  }

  private static JobFailure failure(String time) {
    return new JobFailure(time, "bad", "answered 403");
  }

  private static String describe(BackupStatus backup) {
    ProtocolStatus before = ProtocolStatus.NONE;
    Condition condition =
        BackupCondition.add(before.withBackups(backup, null), before, Instant.EPOCH)
            .condition(ConditionType.LastBackupSucceeded)
            .orElseThrow();
    return condition.status() + " " + condition.reason() + ": " + condition.message();
  }
}
