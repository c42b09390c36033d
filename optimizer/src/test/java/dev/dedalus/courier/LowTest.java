package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LowTest {
  private static final long RETRY_ONLY = -(1L << 62);

  @Test
  void theEncodingIsThatOfEarlierReleases() {
    assertEquals(7, new Low.LowestOpenId(7).encoded());
    assertEquals(-21, new Low.WaitAttempt(5).encoded());
    assertEquals(RETRY_ONLY, new Low.RetryOnly(true).encoded());
    assertEquals(RETRY_ONLY - 1, new Low.RetryOnly(false).encoded());
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, -16, RETRY_ONLY + 1, RETRY_ONLY, Long.MIN_VALUE})
  void aClientCannotUseTheReservedValues(long encoded) {
    assertEquals(new Low.LowestOpenId(0), Low.fromClient(encoded, true));
  }

  @ParameterizedTest
  @ValueSource(longs = {7, -1, -16, RETRY_ONLY, Long.MIN_VALUE})
  void aProgramWithoutStoredAnswersGetsTheValueUnchanged(long encoded) {
    assertEquals(encoded, Low.fromClient(encoded, false).encoded());
    assertEquals(encoded, Low.fromRouter(encoded, false).encoded());
  }

  @Test
  void anotherRouterCanSendAnAttemptButNotMakeARequestRetryOnly() {
    assertEquals(new Low.LowestOpenId(7), Low.fromRouter(7, true));
    assertEquals(new Low.WaitAttempt(5), Low.fromRouter(-21, true));
    assertEquals(new Low.LowestOpenId(0), Low.fromRouter(RETRY_ONLY, true));
  }
}
