package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.router.pacing.Origin;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader that works in order fails every put with a negative key. Another client puts too. */
class RepeatedFailuresTest {
  private static final int STEP_MILLIS = 10;
  private static final int QUIET_STEPS = 500;
  private static final int STEPS = 9_000;

  private final PacedService service = new PacedService(1, 1);
  private final Origin connection = new Origin(null);
  private final Set<Long> executed = new HashSet<>();
  private final Set<RefusalReason> errors = EnumSet.noneOf(RefusalReason.class);
  private boolean sharesConnection;
  private int offenders;
  private int keys;
  private int workedMillis;
  private boolean bystanderWaits;
  private int served;

  @ParameterizedTest
  @CsvSource({
    "1, false, false, 500, 10000",
    "1, false, false, 30, 10000",
    "1, false, false, 5000, 60000",
    "1, true, true, 100, 10000",
    "1, true, true, 500, 10000",
    "128, false, true, 300, 10000",
    "128, true, false, 300, 10000",
    "4, true, true, 300, 10000",
    "128, true, true, 500, 10000",
    "1, true, true, 300, 100"
  })
  void othersKeepMostOfTheirThroughput(
      int concurrent, boolean reconnects, boolean variesKey, int costMillis, int timeoutMillis) {
    run(concurrent, reconnects, variesKey, costMillis, timeoutMillis);
    assertTrue(served - QUIET_STEPS > STEPS * 0.7, served + " of " + STEPS);
    assertTrue(service.router.tracker.counters().delayed.get() > 0);
    if (concurrent == 1 && timeoutMillis > costMillis) {
      assertEquals(Set.of(RefusalReason.FAILED), errors);
    }
  }

  @Test
  void cheapFailuresAreNotDelayed() {
    run(2, false, false, 0, 10_000);
    assertEquals(Set.of(RefusalReason.FAILED), errors);
    assertEquals(0, service.router.tracker.counters().delayed.get());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "128, true"})
  void othersOnAPooledConnectionKeepMostOfTheirThroughput(int concurrent, boolean variesKey) {
    sharesConnection = true;
    othersKeepMostOfTheirThroughput(concurrent, false, variesKey, 500, 10_000);
  }

  private Origin origin(boolean isNew) {
    if (sharesConnection) {
      return connection.pooled();
    }
    return isNew ? new Origin(null) : connection;
  }

  private void run(
      int concurrent, boolean reconnects, boolean variesKey, int costMillis, int timeoutMillis) {
    // Beside a client that waits for its responses, even unknown keys and connections pass.
    boolean newKeys = concurrent == 1 && timeoutMillis > costMillis;
    for (int step = 0; step < QUIET_STEPS + STEPS; step++) {
      while (step >= QUIET_STEPS && offenders < concurrent) {
        offenders++;
        service.submit(
            "put",
            variesKey ? --keys : -1,
            0,
            timeoutMillis,
            origin(reconnects),
            (_, answer) -> {
              offenders--;
              errors.add(((Answer.Refused) answer).reason());
            });
      }
      if (!bystanderWaits) {
        bystanderWaits = true;
        service.submit(
            "put",
            newKeys ? step : 1,
            0,
            10_000,
            origin(true),
            (_, answer) -> {
              assertInstanceOf(Answer.Replied.class, answer, () -> served + " served, " + executed);
              bystanderWaits = false;
              served++;
            });
      }
      service.router.step(STEP_MILLIS);
      work(costMillis);
    }
  }

  private void work(int costMillis) {
    while (!service.sent.isEmpty()) {
      ShardedTracker.Sent next = service.sent.getFirst();
      if (PacedService.key(next) >= 0) {
        service.done(next);
      } else if (!executed.contains(next.id())) {
        if (workedMillis < costMillis) {
          workedMillis += STEP_MILLIS;
          return;
        }
        workedMillis = 0;
        executed.add(next.id());
        service.router.tracker.rejected(
            0, ShardedTracker.CLIENT, next.id(), new Answer.Refused(RefusalReason.FAILED, ""));
      }
      service.sent.removeFirst();
    }
  }
}
