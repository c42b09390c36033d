package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class StepSizeTest {
  private static final int WAITING = 2 * StepSize.MAX;

  /** Runs full steps, and returns the largest number of rows in one of them. */
  private static long run(StepSize size, IntToLongFunction rowsOfArrivals) {
    long largest = 0;
    for (int step = 0; step < 200; step++) {
      long rows = rowsOfArrivals.applyAsLong(size.most());
      largest = Math.max(largest, rows);
      size.took(WAITING, 0, StepSize.NANOS, rows);
    }
    return largest;
  }

  @Test
  void oneHeavyRequestLimitsTheFollowingSteps() {
    StepSize size = new StepSize(false);
    size.took(1, 0, StepSize.NANOS, 20_000);
    assertEquals(StepSize.ROWS, run(size, arrivals -> 20_000L * arrivals));
    run(size, arrivals -> 10L * arrivals);
    assertEquals(StepSize.MAX, size.most());
  }

  @Test
  void afterAFailureStepsStartSmallAndGrowOnlyIfRequestsAreLight() {
    assertEquals(1_800_000, run(new StepSize(true), arrivals -> 900_000L * arrivals));
    assertEquals(StepSize.MAX, run(new StepSize(true), arrivals -> arrivals));
  }

  @Test
  void aFixedCostPerStepDoesNotPreventBatching() {
    StepSize size = new StepSize(false);
    run(size, arrivals -> 3 * StepSize.ROWS + arrivals);
    assertEquals(StepSize.MAX, size.most());
  }
}
