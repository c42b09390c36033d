package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LowTest {
  private static final long RETRY_ONLY = -(1L << 62);

  private final RequestType plain = SampleProgram.entry("put");
  private final RequestType storing =
      new RequestType(
          plain.number(),
          plain.form(),
          plain.details(),
          plain.request(),
          plain.part(),
          plain.instances(),
          plain.rows(),
          AnswerSize.FIXED,
          plain.isConsumer());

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
    assertEquals(new Low.LowestOpenId(0), Low.fromClient(encoded, storing));
  }

  @ParameterizedTest
  @ValueSource(longs = {7, -1, -16, RETRY_ONLY, Long.MIN_VALUE})
  void aProgramWithoutStoredAnswersGetsTheValueUnchanged(long encoded) {
    assertEquals(encoded, Low.fromClient(encoded, plain).encoded());
    assertEquals(encoded, Low.fromRouter(encoded, plain).encoded());
  }

  @Test
  void anotherRouterCanSendAnAttemptButNotMakeARequestRetryOnly() {
    assertEquals(new Low.LowestOpenId(7), Low.fromRouter(7, storing));
    assertEquals(new Low.WaitAttempt(5), Low.fromRouter(-21, storing));
    assertEquals(new Low.LowestOpenId(0), Low.fromRouter(RETRY_ONLY, storing));
  }
}
