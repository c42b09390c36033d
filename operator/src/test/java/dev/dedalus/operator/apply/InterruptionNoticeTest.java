package dev.dedalus.operator.apply;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class InterruptionNoticeTest {
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final InterruptionNotice notice =
      new InterruptionNotice(() -> now, InterruptionNotice.DEFAULT_PERIOD);

  /** What one reconcile does. */
  private boolean reconcile(ProtocolResource protocol) {
    notice.observe(protocol);
    return notice.hasElapsed(protocol);
  }

  private static ProtocolResource protocol(Reason reason, String status) {
    ProtocolResource protocol = new ProtocolResource();
    protocol.getMetadata().setUid("u");
    protocol.getMetadata().setGeneration(2L);
    Condition condition =
        new Condition("Reconciling", status, 2, "2026-01-01T00:00:00Z", reason.name(), "m");
    protocol.setStatus(
        new ProtocolStatus(
            2,
            List.of(condition),
            null,
            null,
            null,
            List.of(),
            null,
            List.of(),
            List.of(),
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            List.of(),
            null));
    return protocol;
  }

  @Test
  void anInterruptionBeginsTenSecondsAfterItsAnnouncement() {
    assertFalse(reconcile(protocol(Reason.NothingToDo, "False")));
    now = now.plusSeconds(100);
    assertFalse(reconcile(protocol(Reason.WaitingForApproval, "True")));
    now = now.plusMillis(9_999);
    assertFalse(reconcile(protocol(Reason.InterruptionAhead, "True")));
    now = now.plusMillis(1);
    assertTrue(reconcile(protocol(Reason.InterruptionAhead, "True")));
  }

  @Test
  void askingDoesNotStartThePeriod() {
    assertFalse(notice.hasElapsed(protocol(Reason.InterruptionAhead, "True")));
    now = now.plusSeconds(100);
    assertFalse(notice.hasElapsed(protocol(Reason.InterruptionAhead, "True")));
  }

  @Test
  void aReplacementThatHasBegunContinues() {
    assertTrue(reconcile(protocol(Reason.Replacing, "True")));
  }

  @Test
  void aRollingUpdateIsNoAnnouncementButNeedsOnlyOne() {
    assertFalse(reconcile(protocol(Reason.RollingOut, "True")));
    now = now.plusSeconds(100);
    assertFalse(reconcile(protocol(Reason.RollingOut, "True")));
    assertFalse(reconcile(protocol(Reason.InterruptionAhead, "True")));
    now = now.plusSeconds(10);
    assertTrue(reconcile(protocol(Reason.InterruptionAhead, "True")));
    assertTrue(reconcile(protocol(Reason.RollingOut, "True")));
    assertFalse(reconcile(protocol(Reason.NothingToDo, "False")));
  }

  @Test
  void anOperatorThatStartsAnnouncesAgain() {
    assertFalse(reconcile(protocol(Reason.InterruptionAhead, "True")));
    now = now.plusSeconds(10);
    assertTrue(reconcile(protocol(Reason.InterruptionAhead, "True")));
  }
}
