package dev.dedalus.operator.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DashboardAccessTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, localhost, true",
    "127.0.0.1, 127.0.0.1, true",
    "0:0:0:0:0:0:0:1, [::1], true",
    "127.0.0.1, rebound.example, false",
    "127.0.0.1, , false",
    "10.244.1.7, dedalus-operator-metrics.dedalus.svc, false",
    "10.244.1.7, localhost, false"
  })
  void onlyAPortForwardIsServedByDefault(String local, @Nullable String host, boolean permitted) {
    assertEquals(permitted, new DashboardAccess(false).permits(local, host));
    assertTrue(new DashboardAccess(true).permits(local, host));
  }
}
