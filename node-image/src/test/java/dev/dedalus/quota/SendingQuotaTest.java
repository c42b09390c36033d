package dev.dedalus.quota;

import static dev.dedalus.quota.SendingQuota.MEASURING_BYTES;
import static dev.dedalus.quota.SendingQuota.RESERVE_BYTES;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class SendingQuotaTest {
  private static final long LIMIT_BYTES = 100_000_000;

  private final SendingQuota quota = new SendingQuota();

  private static Optional<Usage> headroom(long bytes) {
    return Optional.of(new Usage(LIMIT_BYTES - bytes, LIMIT_BYTES));
  }

  @Test
  void nothingIsSentBeforeTheFirstMeasurement() {
    assertTrue(quota.isMeasurementDue());
    assertFalse(quota.tryAdmit(1, 1));
    assertFalse(quota.tryAdmit(2, 1));
  }

  @Test
  void oneStepOvershootsTheQuotaByAtMostOneTransaction() {
    quota.update(headroom(1_500), false, false);
    assertTrue(quota.tryAdmit(2, 1_000));
    assertTrue(quota.tryAdmit(2, 1_000));
    assertFalse(quota.isMeasurementDue());
    assertFalse(quota.tryAdmit(2, 1));
    assertTrue(quota.isMeasurementDue());

    quota.update(headroom(500), false, false);
    assertTrue(quota.tryAdmit(2, 1_000), "the estimates were too high");
  }

  @Test
  void onlySingleMessagesUseTheReserve() {
    quota.update(headroom(1_000), true, false);
    assertFalse(quota.tryAdmit(2, 1), "an exceeded quota ends only some way below its limit");
    assertTrue(quota.tryAdmit(1, RESERVE_BYTES));
    assertTrue(quota.tryAdmit(1, 1_000));
    assertFalse(quota.tryAdmit(1, 1));

    quota.update(headroom(1_000), true, true);
    assertFalse(quota.tryAdmit(1, 1));
  }

  @Test
  void theEstimatesCountUntilTheUsageIsKnownAgain() {
    quota.update(headroom(MEASURING_BYTES), false, false);
    assertTrue(quota.tryAdmit(2, MEASURING_BYTES));
    assertTrue(quota.isMeasurementDue());

    quota.update(Optional.empty(), false, false);
    assertTrue(quota.isMeasurementDue());
    assertFalse(quota.tryAdmit(2, 1));
  }
}
