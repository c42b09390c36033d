package dev.dedalus.admin.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapGrowthLimitTest {
  @ParameterizedTest
  @CsvSource({
    "40, 40, false",
    "40, 64, false",
    "40, 65, true",
    "120, 180, false",
    "120, 181, true"
  })
  void aLargeHeapMayGrowMoreThanASmallOne(long liveMebibytes, long usedMebibytes, boolean isDue) {
    assertEquals(
        isDue, new HeapGrowthLimit(24 << 20).isExceeded(liveMebibytes << 20, usedMebibytes << 20));
  }
}
