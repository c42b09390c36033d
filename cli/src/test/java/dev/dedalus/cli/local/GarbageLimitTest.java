package dev.dedalus.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class GarbageLimitTest {
  private static final long STEP_BYTES = 16 << 20;
  private long live;
  private long garbage;
  private int collections;
  private final GarbageLimit limit =
      new GarbageLimit(
          () -> live + garbage,
          () -> {
            garbage = 0;
            collections++;
          });

  @Test
  void garbageStaysBelowTheLiveDataAndTheSlack() {
    live = 4 * STEP_BYTES;
    for (int second = 0; second < 100; second++) {
      garbage += STEP_BYTES;
      limit.check();
      assertTrue(garbage <= live + GarbageLimit.SLACK_BYTES);
    }
  }

  @Test
  void growingDataIsCollectedOnlyWhenItHasDoubled() {
    for (; live < 2L << 30; live += STEP_BYTES) {
      limit.check();
    }
    assertEquals(4, collections);
  }
}
