package dev.dedalus.cli.bench;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ThroughputTrendTest {
  private static boolean isLevel(double... rates) {
    ThroughputTrend trend = new ThroughputTrend();
    Arrays.stream(rates).forEach(trend::add);
    return trend.isLevel();
  }

  @Test
  void aRiseIsNotLevelDespiteOneSlowWindow() {
    assertFalse(isLevel(100, 100, 100, 100, 100, 100, 100));
    assertFalse(isLevel(100, 102, 104, 106, 108, 110, 20, 114));
  }

  @Test
  void onlyTheLatestWindowsCount() {
    assertTrue(isLevel(1, 10, 50, 100, 99, 101, 100, 102, 100, 150, 101));
  }
}
