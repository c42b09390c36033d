package dev.dedalus.cli.running;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import org.junit.jupiter.api.Test;

class RouterTrafficTest {
  private static MetricsText page(int sent, int unanswered) {
    return MetricsText.read(
        "dedalus_router_requests_sent_total "
            + sent
            + "\ndedalus_router_requests_unanswered "
            + unanswered
            + "\n");
  }

  @Test
  void aRouterIsIdleOnlyIfItReportsNoNewOrPendingRequest() {
    assertFalse(RouterTraffic.isBusy(page(7, 0), page(7, 0)));
    assertTrue(RouterTraffic.isBusy(page(7, 0), page(8, 0)));
    assertTrue(RouterTraffic.isBusy(page(7, 1), page(7, 1)));
    assertTrue(RouterTraffic.isBusy(page(0, 0), MetricsText.NONE));
  }
}
