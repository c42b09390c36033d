package dev.dedalus.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PauseAwareClockTest {
  private static final long SECOND = 1_000_000_000;

  private long now = 7 * SECOND;
  private final PauseAwareClock clock = new PauseAwareClock(() -> now);

  @Test
  void theClockOfTheRulesCountsAPause() {
    clock.sleeps(0);
    long before = clock.read().elapsedMillis();
    now += TimeUnit.SECONDS.toNanos(10);
    assertEquals(before + 10_000, clock.read().elapsedMillis());
  }

  @Test
  void sleepCountsAsItIs() {
    clock.sleeps(5 * SECOND);
    now += 2 * SECOND;
    assertEquals(9 * SECOND, clock.nanos());
    now += 3 * SECOND;
    assertEquals(12 * SECOND, clock.nanos());
  }

  @Test
  void timeWithoutSleepCountsAsAMoment() {
    clock.sleeps(SECOND);
    now += 10 * SECOND;
    assertEquals(8 * SECOND + PauseAwareClock.MOMENT_NANOS, clock.nanos());
    now += SECOND / 10;
    assertEquals(8 * SECOND + PauseAwareClock.MOMENT_NANOS + SECOND / 10, clock.nanos());
    now += 10 * SECOND;
    assertEquals(8 * SECOND + 2 * PauseAwareClock.MOMENT_NANOS + SECOND / 10, clock.nanos());
  }

  @Test
  void aNodeWithoutTimersSleepsForEver() {
    clock.sleeps(Long.MAX_VALUE);
    now += 3_600 * SECOND;
    assertEquals(3_607 * SECOND, clock.nanos());
  }
}
