package dev.dedalus.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RateLimitedLogTest {
  private final List<String> lines = new ArrayList<>();
  private long nanos;
  private final RateLimitedLog log = new RateLimitedLog(lines::add, () -> nanos);

  @Test
  void logsEachKeyOncePerPeriod() {
    log.log("a", "first");
    nanos = RateLimitedLog.PERIOD_NANOS - 1;
    log.log("a", "second");
    log.log("a", "third");
    nanos++;
    log.log("a", "fourth");
    assertEquals(List.of("first", "fourth (2 messages suppressed)"), lines);
  }

  @Test
  void limitsTheNumberOfKeys() {
    for (int i = 0; i < 10 * RateLimitedLog.KEYS_MAX; i++) {
      log.log("key " + i, "message");
    }
    assertEquals(RateLimitedLog.KEYS_MAX, lines.size());
  }
}
